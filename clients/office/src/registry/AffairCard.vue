<script setup lang="ts" generic="Row">
import { ref } from 'vue'

// A card with the first rows of a list; the others unfold in place.
withDefaults(defineProps<{ title: string; rows: Row[]; none?: string; first?: number }>(), { none: '', first: 3 })
const isUnfolded = ref(false)
</script>

<template>
  <section class="card" :aria-label="title">
    <h2>
      {{ title }}
      <button v-if="rows.length > first" class="link" :aria-expanded="isUnfolded" @click="isUnfolded = !isUnfolded">
        {{ isUnfolded ? '收起' : `展开另外 ${rows.length - first} 项` }}
      </button>
    </h2>
    <slot name="before" />
    <slot v-if="rows.length" :shown="isUnfolded ? rows : rows.slice(0, first)" />
    <p v-else-if="none" class="soft">{{ none }}</p>
  </section>
</template>

<style scoped>
h2 button {
  margin-left: auto;
  font-size: 13px;
  font-weight: 400;
}
</style>
