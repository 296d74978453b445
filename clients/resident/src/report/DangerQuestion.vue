<script setup lang="ts">
// The question about a danger that has been reported. It may stay unanswered.
import { computed, reactive } from 'vue'
import type { Schema } from '../api/call'
import { showDialog } from '../platform/dialog'
import { shieldFromSecondTap } from '../platform/taps'
import { useWrite } from '../use/write'

type Question = NonNullable<Schema['OpenedCase']['danger_question']>

const props = defineProps<{ caseId: string; question: Question }>()
const emit = defineEmits<{ answered: [Schema['OpenedCase']] }>()
defineOptions({ options: { virtualHost: true } })

const write = reactive(
  useWrite<Schema['OpenedCase']>(
    () => 'danger-answer.' + props.caseId,
    (updated) => emit('answered', updated),
  ),
)
const present = computed(() => props.question.answers.filter(({ code }) => code !== 'past'))
const past = computed(() => props.question.answers.find(({ code }) => code === 'past'))
const hint = computed(() => {
  if (write.running) return '正在交您的回答'
  return write.held ? '回答还没有交上去，会自动再交' : write.refused || props.question.hint
})

function answer(code: Question['answers'][number]['code']) {
  shieldFromSecondTap()
  const path = { id: props.caseId }
  const body = { danger_answer: code }
  write.submit('您的回答', 'report/case', 'post', '/api/v1/complaints/{id}/messages', { path, body })
}

/** confirmPast guards the one answer that lowers a danger: its button lies where 交上去 was. */
function confirmPast() {
  showDialog({
    title: '现在真的没事了？',
    content: '没事了，就不再按急事办。',
    cancel: '点错了',
    confirm: '真没事了',
    answered: (confirmed) => confirmed && answer('past'),
  })
}
</script>
<template>
  <view class="danger-question">
    <view class="sub">{{ question.text }}</view>
    <view class="small" role="status">{{ hint }}</view>
    <view class="danger-answers">
      <button v-for="each in present" :key="each.code" class="tile" @click="answer(each.code)">{{ each.label }}</button>
      <button v-if="past" class="tile whole-row" @click="confirmPast">{{ past.label }}</button>
    </view>
  </view>
</template>
