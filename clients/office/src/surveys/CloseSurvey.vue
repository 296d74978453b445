<script setup lang="ts">
import { onMounted } from 'vue'
import { api, want } from '../api/client'
import DeedDialog from '../parts/DeedDialog.vue'
import { count } from '../words'
import { unitOf, type Results, type Survey } from './survey'

// Closing a survey, before its time or in its counting, gives it its result.
const props = defineProps<{ survey: Survey; results: Results; refresh: () => Promise<void> }>()
defineEmits<{ close: [] }>()
const isFinal = props.survey.anonymous || props.survey.questions.some((question) => question.consent)
onMounted(props.refresh) // a colleague may have typed since

async function close(): Promise<void> {
  await want(api.POST('/api/v1/staff/surveys/{id}/close', { params: { path: { id: props.survey.id } } }))
  await props.refresh()
}
</script>

<template>
  <DeedDialog
    title="纸质问卷都录完了吗？"
    :deed="survey.counting ? '出结果' : '结束'"
    stay="还没录完"
    :run="close"
    @close="$emit('close')"
  >
    <p>
      {{ survey.title }}，已录入纸质 {{ count(results.channels?.door ?? 0) }} 份，共 {{ count(results.responses) }}
      {{ unitOf(survey) }}作答。
    </p>
    <p v-if="!survey.counting">结束后住户不能再填，马上出结果。</p>
    <p v-if="isFinal">出结果后，纸质问卷不能再录入或撤回。</p>
  </DeedDialog>
</template>
