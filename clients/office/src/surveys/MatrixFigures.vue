<script setup lang="ts">
import { computed } from 'vue'
import type { Schema } from '../api/client'
import { count } from '../words'
import { choicesOf } from './answers'
import type { Block } from './blocks'

// The figures of a matrix that has no satisfaction rates. Each row has its own base.
const props = defineProps<{ block: Block; figures: Schema['FigureBody'][] }>()
const first = computed(() => props.block[0])
const choices = computed(() => choicesOf(first.value).map(({ value, words }) => ({ code: String(value), words })))
</script>

<template>
  <section class="card">
    <h2>{{ first.matrix }}</h2>
    <div class="wide" tabindex="0">
      <table class="t tight">
        <thead>
          <tr>
            <th>项目</th>
            <th v-for="c in choices" :key="c.code" class="n">{{ c.words }}</th>
            <th class="n">有效</th>
            <th v-if="first.type === 'scale'" class="n">平均</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="f in figures" :key="f.code">
            <td>{{ f.row }}</td>
            <td v-for="c in choices" :key="c.code" class="n">{{ count(f.counts[c.code] ?? 0) }}</td>
            <td class="n soft">{{ count(f.valid) }}</td>
            <td v-if="first.type === 'scale'" class="n">{{ f.mean?.toFixed(2) }}</td>
          </tr>
        </tbody>
      </table>
    </div>
  </section>
</template>

<style scoped>
.wide {
  overflow-x: auto;
}
</style>
