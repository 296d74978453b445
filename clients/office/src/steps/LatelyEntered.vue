<script setup lang="ts" generic="Paper extends { entered_at: string }">
import { computed, ref } from 'vue'

// The papers of a poll or survey, the latest first. The slot draws a paper's cells.
const props = defineProps<{ papers: Paper[]; few: number; unit?: string }>()
const showsAll = ref(false)
const shown = computed((): Paper[] => {
  const latestFirst = [...props.papers].sort((a, b) => Date.parse(b.entered_at) - Date.parse(a.entered_at))
  return showsAll.value ? latestFirst : latestFirst.slice(0, props.few)
})
</script>

<template>
  <div v-if="papers.length" class="lately">
    <p class="heading">
      <b>{{ showsAll ? '已录入的' : '刚录入的' }}</b>
      <button v-if="papers.length > few" class="link" @click="showsAll = !showsAll">
        {{ showsAll ? '收起' : `全部 ${papers.length} ${unit ?? '户'}` }}
      </button>
    </p>
    <table class="t tight">
      <tbody>
        <tr v-for="(paper, i) in shown" :key="i">
          <slot :paper="paper" />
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
.desk .lately {
  margin: auto 0 0;
  padding: 4px 0 0;
}
.heading {
  display: flex;
  justify-content: space-between;
}
</style>
