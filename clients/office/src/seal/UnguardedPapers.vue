<script setup lang="ts">
import { computed } from 'vue'
import type { Motion, Paper } from '../polls/poll'
import { count } from '../words'

// One quiet line on the papers without a photo or a spot check (抽查). Neither is required; the result prints both.
const props = defineProps<{ motion: Motion; papers: Paper[]; spotCheckedAt?: string }>()

const summary = computed((): string => {
  const standing = props.papers.filter((paper) => ['counted', 'unconfirmed'].includes(paper.state) && !paper.accepted)
  const isUnchecked = (paper: Paper): boolean =>
    !props.spotCheckedAt || Date.parse(paper.entered_at) > Date.parse(props.spotCheckedAt)
  const unscanned = standing.filter((paper) => paper.scan_missing).length
  const unchecked = standing.filter(isUnchecked).length
  if (!unscanned) return unchecked ? `${count(unchecked)} 张纸质票没有抽查` : ''
  const noPhoto = `${count(unscanned)} 张纸质票没有照片`
  if (!unchecked) return noPhoto
  return noPhoto + (unchecked === standing.length ? '，也没有抽查' : `，${count(unchecked)} 张没有抽查`)
})
</script>

<template>
  <details v-if="summary" class="unguarded soft">
    <summary>{{ summary }}</summary>
    照片和抽查都不是必须的，结果上会如实写明。业主否认时凭原件核实，请保管好原件。
    <template v-if="motion.allowed.includes('check_paper')">
      <RouterLink :to="{ query: { do: 'add_scans' } }">补传照片</RouterLink>
      <RouterLink :to="{ query: { do: 'tell_owners' } }">登记抽查</RouterLink>
    </template>
  </details>
</template>

<style scoped>
.unguarded {
  padding: 7px 20px;
  border-top: 1px solid var(--line);
}
a {
  margin-right: 12px;
  text-decoration: underline;
}
</style>
