<script setup lang="ts">
import { computed } from 'vue'
import type { Schema } from '../api/client'
import { describeState } from './choices'
import { labelSheet } from './sheets'

// Every paper that was entered, with its state; those that do not count come first.
const props = defineProps<{ papers: Schema['PaperStatus'][] }>()
const groups = computed(() => {
  const homes = new Map<string, string[]>()
  const ordered = [...props.papers].sort((a, b) => Number(a.state === 'counted') - Number(b.state === 'counted'))
  for (const paper of ordered) {
    const state = describeState(paper.state, paper)
    homes.set(state, [...(homes.get(state) ?? []), labelSheet(paper)])
  }
  return homes
})
</script>

<template>
  <section class="card">
    <h2>
      已录入的纸质票 <small>{{ papers.length }} 张</small>
    </h2>
    <table class="t">
      <tbody>
        <tr v-for="[state, homes] in groups" :key="state">
          <td class="when">{{ state }}</td>
          <td class="n">{{ homes.length }} 张</td>
          <td class="soft">{{ homes.join('；') }}</td>
        </tr>
      </tbody>
    </table>
  </section>
</template>
