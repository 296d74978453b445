<script setup lang="ts">
import { computed, reactive } from 'vue'
import { api, want, type Schema } from '../api/client'
import { session } from '../api/session'
import FormDialog from '../parts/FormDialog.vue'
import { CODES } from '../words'

const props = defineProps<{ project: Schema['StaffProjectBody']; asked?: string }>()
const emit = defineEmits<{ close: []; stored: [] }>()
const { accepted, handed_over } = props.project.dates as Record<string, { actual?: string } | undefined>
const form = reactive({ on: accepted?.actual ?? '', result: props.project.result ?? ('' as 'qualified'), opinion: props.project.opinion ?? '', reported_on: props.project.reported_on ?? '', handed_over_on: handed_over?.actual ?? '', receiver: props.project.receiver ?? '' })

// The representatives are sent only when the clerk says whether any took part, so another save leaves them as they are.
const readsNames = session.member!.rights.includes('person.reveal')
const stored = props.project.representatives
const review = reactive({
  attendance: '' as '' | 'some' | 'none',
  names: stored?.names?.join('、') ?? '',
  verdict: stored?.verdict ?? ('' as const),
  opinion: stored?.opinion ?? '',
})
const names = computed((): string[] => review.names.split(/[、，,；;]/).map((name) => name.trim()).filter(Boolean))

function readReview(): Schema['ProjectsNewReview'] | undefined {
  if (!review.attendance) return undefined
  if (review.attendance === 'none') return { names: [] }
  return { names: names.value, verdict: review.verdict || undefined, opinion: review.opinion.trim() }
}

async function store() {
  const given = Object.fromEntries(Object.entries(form).filter(([, value]) => value !== '')) as typeof form
  const body = { ...given, representatives: readReview() }
  await want(api.PUT('/api/v1/staff/projects/{id}/acceptance', { params: { path: { id: props.project.id } }, body }))
  emit('stored')
}
</script>

<template>
  <FormDialog title="验收和移交" deed="保存" :keep="{ form, review }" :run="store" @close="$emit('close')">
    <label>验收日期<input v-model="form.on" type="date" required /></label>
    <label>结论<select v-model="form.result" required><option value="" disabled>请选择</option><option v-for="(words, result) in CODES.acceptance_result" :key="result" :value="result">{{ words }}</option></select></label>
    <label class="w">验收意见<textarea v-model="form.opinion" rows="2" maxlength="2000" placeholder="部门和县级也能看到，请不要写居民姓名" /></label>
    <label v-if="readsNames" class="w">
      居民参与
      <select v-model="review.attendance">
        <option value="">{{ stored ? '不改动：' + stored.summary : '暂不登记' }}</option>
        <option value="some">有居民代表参加这次验收</option>
        <option value="none">没有居民代表参加这次验收</option>
      </select>
    </label>
    <p v-else class="w soft">居民代表及其意见由街道或社区登记。</p>
    <template v-if="review.attendance === 'some'">
      <label>代表姓名（用顿号分开，已填 {{ names.length }} 位）<input v-model="review.names" required autocomplete="off" /></label>
      <label>
        总体意见（和人数一起向居民公开）
        <select v-model="review.verdict" required>
          <option value="" disabled>请选择</option>
          <option v-for="(words, verdict) in CODES.review_verdict" :key="verdict" :value="verdict">{{ words }}</option>
        </select>
      </label>
      <label class="w">具体意见（和姓名一样，只有街道和社区能看到）<textarea v-model="review.opinion" rows="2" maxlength="1000" /></label>
    </template>
    <label>报县政府办公室日期<input v-model="form.reported_on" type="date" :required="asked === 'reported'" /></label>
    <label>移交街道日期<input v-model="form.handed_over_on" type="date" :required="asked === 'handover'" /></label>
    <label class="w">接收人<input v-model="form.receiver" maxlength="100" /></label>
  </FormDialog>
</template>
