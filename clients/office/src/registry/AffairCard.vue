<script setup lang="ts" generic="Row">
import { ref } from 'vue'
import type { IconName } from '../parts/icons'
import LineIcon from '../parts/LineIcon.vue'

// A card with the first rows of a list; the others unfold in place. Without rows it draws nothing.
defineProps<{ title: string; icon: IconName; rows: Row[] }>()
const FIRST = 3
const isUnfolded = ref(false)
</script>

<template>
  <section v-if="rows.length" class="card" :aria-label="title">
    <h2>
      <LineIcon :name="icon" />{{ title }}
      <button v-if="rows.length > FIRST" class="link" :aria-expanded="isUnfolded" @click="isUnfolded = !isUnfolded">
        {{ isUnfolded ? '收起' : `展开另外 ${rows.length - FIRST} 项` }}
      </button>
    </h2>
    <ul class="lines">
      <li v-for="(row, i) in isUnfolded ? rows : rows.slice(0, FIRST)" :key="i"><slot :row="row" /></li>
    </ul>
  </section>
</template>

<style scoped>
h2 button {
  margin-left: auto;
  font-size: 13px;
  font-weight: 400;
}
</style>
