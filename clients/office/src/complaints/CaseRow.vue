<script setup lang="ts">
import { computed } from 'vue'
import type { Schema } from '../api/client'
import { CODES, day, timeOf } from '../words'
import { isOpen } from './steps'

const props = defineProps<{ case: Schema['CaseBody']; open: boolean }>()

const title = computed(() => (props.case.danger ? CODES.danger[props.case.danger] : props.case.gist || props.case.category_label))
const isSuspected = computed(() => props.case.suspected_danger && !props.case.danger)
const hasAddition = computed(() => props.case.last_message === 'resident')
const due = computed(() => {
  const { danger, overdue_words, due_at, provisional } = props.case
  if (overdue_words) return overdue_words
  return danger ? timeOf(due_at) + ' 前' : day(due_at) + (provisional ? '（暂定）' : '') + '到期'
})
</script>

<template>
  <li :class="{ on: open }">
    <button :aria-current="open">
      <span><b class="cut" :title="title">{{ title }}</b><em v-if="isOpen(props.case)" :class="{ late: props.case.overdue || props.case.danger }">{{ due }}</em></span>
      <small><span class="cut" :title="props.case.estate">{{ props.case.estate }} {{ props.case.building }}</span><span>{{ CODES.complaint_status[props.case.status] }}</span></small>
      <small v-if="props.case.me_too_text"><span class="cut" :title="props.case.me_too_text">邻居说：{{ props.case.me_too_text }}</span></small>
      <span v-if="props.case.secret || isSuspected || hasAddition || props.case.unchecked || props.case.me_too" class="marks">
        <span v-if="props.case.secret" class="tag late">保密</span>
        <span v-if="props.case.me_too" class="tag note">{{ props.case.me_too }} 位邻居也遇到</span>
        <span v-if="props.case.unchecked" class="tag wait">{{ CODES.unchecked_kind[props.case.unchecked.kind] }}</span>
        <span v-if="isSuspected" class="tag late">疑似险情</span>
        <span v-if="hasAddition" class="tag note">居民有补充</span>
      </span>
    </button>
  </li>
</template>

<style scoped>
li { padding: 0; }
button { display: block; width: 100%; border: 0; background: none; padding: 9px 20px; text-align: left; }
button > * { display: flex; justify-content: space-between; gap: 10px; }
.marks { flex-wrap: wrap; justify-content: flex-start; row-gap: 0; }
.marks .tag { margin: 2px 0 0; }
em { font-style: normal; }
.cut ~ * { flex: none; }
@media screen and (max-width: 600px) {
  .pick-list li { margin: 10px 10px 0; border: 1px solid var(--line); border-radius: 8px; background: none; }
  button { padding: 10px 12px; }
  .cut { white-space: normal; }
}
</style>
