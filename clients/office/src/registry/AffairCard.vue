<script setup lang="ts" generic="Row">
import { ref } from 'vue'

// A card with the first rows of a list; the others unfold in place.
defineProps<{ title: string; rows: Row[]; none: string }>()
const FIRST = 3
const isUnfolded = ref(false)
</script>

<template>
  <section class="card" :aria-label="title">
    <h2>
      {{ title }}
      <button v-if="rows.length > FIRST" class="link" :aria-expanded="isUnfolded" @click="isUnfolded = !isUnfolded">
        {{ isUnfolded ? '收起' : `展开另外 ${rows.length - FIRST} 项` }}
      </button>
    </h2>
    <slot v-if="rows.length" :shown="isUnfolded ? rows : rows.slice(0, FIRST)" />
    <p v-else class="soft">{{ none }}</p>
  </section>
</template>

<style scoped>
h2 button {
  margin-left: auto;
  font-size: 13px;
  font-weight: 400;
}
</style>
