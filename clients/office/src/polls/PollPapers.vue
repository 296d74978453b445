<script setup lang="ts">
import { computed, ref } from 'vue'
import { describeState } from '../papers/choices'
import LineIcon from '../parts/LineIcon.vue'
import { dayAndTime } from '../words'
import type { Paper } from './poll'

// The papers that were entered, the latest first, without what they say.
const props = defineProps<{ papers: Paper[]; few: number }>()
defineEmits<{ correct: [voterId: string] }>()
const showsAll = ref(false)
const shown = computed((): Paper[] => {
  const latestFirst = [...props.papers].sort((a, b) => Date.parse(b.entered_at) - Date.parse(a.entered_at))
  return showsAll.value ? latestFirst : latestFirst.slice(0, props.few)
})

function describe(paper: Paper): string {
  if (paper.state === 'replaced') return '按手机上的算'
  if (paper.state === 'conflict') return '与手机上的不同，待业主确认'
  if (paper.receipt_missing && !paper.late) return '尚未计入'
  return paper.state === 'counted' ? '' : describeState(paper.state, paper)
}
</script>

<template>
  <div v-if="papers.length" class="lately">
    <p class="heading">
      <b>{{ showsAll ? '已录入的' : '刚录入的' }}</b>
      <button v-if="papers.length > few" class="link" @click="showsAll = !showsAll">
        {{ showsAll ? '收起' : `全部 ${papers.length} 户` }}
      </button>
    </p>
    <table class="t tight">
      <tbody>
        <tr v-for="paper in shown" :key="paper.voter_id">
          <td>
            <LineIcon v-if="paper.state === 'counted'" class="met-w" name="check" /><LineIcon v-else name="clock" />
            {{ paper.homes.join('、') }}
          </td>
          <td class="soft">{{ dayAndTime(paper.entered_at) }}</td>
          <td :class="paper.state === 'conflict' ? 'amber' : 'soft'">{{ describe(paper) }}</td>
          <td class="n">
            <button class="link" :aria-label="'改' + paper.homes[0]" @click="$emit('correct', paper.voter_id)">
              改
            </button>
          </td>
        </tr>
      </tbody>
    </table>
  </div>
</template>

<style scoped>
.lately {
  margin: auto -20px -8px;
  padding: 8px 20px 0;
  border-top: 1px solid var(--line);
}
.heading {
  display: flex;
  justify-content: space-between;
}
</style>
