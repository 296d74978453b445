<script setup lang="ts">
import { computed, reactive, ref, toRef, watchEffect } from 'vue'
import { useAction } from '../api/action'
import { api, want, type Schema } from '../api/client'
import CorrectButton from '../corrections/CorrectButton.vue'
import KeptNote from '../drafts/KeptNote.vue'
import { useKept } from '../drafts/useKept'
import ActionNote from '../parts/ActionNote.vue'
import RevealDialog from '../parts/RevealDialog.vue'
import { CODES, day } from '../words'
import FileLinks from '../parts/FileLinks.vue'

const props = defineProps<{ noticeId: string; objection: Schema['ObjectionBody'] }>()
const emit = defineEmits<{ answered: [] }>()
const STEPS = ['accepted', 'negotiating', 'mediating', 'settled', 'unsettled'] as const
const form = reactive({ status: '' as (typeof STEPS)[number] | '', words: '' })
const kept = useKept('objection ' + props.objection.id, { words: toRef(form, 'words') })
kept.open()

const answer = useAction(async () => {
  const path = { id: props.noticeId, objection_id: props.objection.id }
  const body = { status: form.status as (typeof STEPS)[number], words: form.words }
  await want(api.POST('/api/v1/staff/notices/{id}/objections/{objection_id}/steps', { params: { path }, body }))
  form.words = ''
  kept.saved()
  emit('answered')
})
const isRevealing = ref(false)
async function reveal(reason: string): Promise<string[][]> {
  const path = { id: props.noticeId, objection_id: props.objection.id }
  const { name, phone } = await want(api.POST('/api/v1/staff/notices/{id}/objections/{objection_id}/reveal', { params: { path }, body: { reason } }))
  return [[name, phone]]
}
const isOpen = computed(() => !['settled', 'withdrawn'].includes(props.objection.status))
// One that could not be settled still holds its gate, and people may agree later.
const steps = computed((): (typeof STEPS)[number][] => {
  const { status } = props.objection
  if (status === 'submitted') return [...STEPS]
  return status === 'unsettled' ? ['settled'] : STEPS.filter((step) => step !== 'accepted' && step !== status)
})
watchEffect(() => steps.value.some((step) => step === form.status) || (form.status = ''))
</script>

<template>
  <div class="objection">
    <p><b>{{ objection.label }} {{ objection.from }}</b> <span class="tag wait">{{ CODES.objection_status[objection.status] }}</span> <span class="soft">{{ day(objection.at) }}{{ objection.received_on ? '收到' : '提出' }}<template v-if="objection.status !== 'withdrawn'">，{{ day(objection.due_on) }}前答复</template></span>
      <CorrectButton :id="objection.id" of="objections" name="异议" :words="objection.from ? undefined : '更正记录'" @corrected="$emit('answered')" /></p>
    <p v-if="objection.phone_masked">电话 {{ objection.phone_masked }} <button class="link" @click="isRevealing = true">查看联系方式</button></p>
    <p>{{ objection.text }} <FileLinks :paths="objection.file_ids.map((file) => `/api/v1/staff/notices/${noticeId}/files/${file}`)" words="查看材料" /></p>
    <p v-for="(step, i) in objection.steps" :key="step.id" class="soft">{{ day(step.at) }} {{ CODES.objection_status[step.status] }}{{ step.words && '：' + step.words }}{{ step.corrected_at && '（已更正）' }}
      <CorrectButton v-if="step.words" :id="step.id" of="objection-steps" :name="`异议的第 ${i + 1} 步`" @corrected="$emit('answered')" /></p>
    <form v-if="isOpen" @submit.prevent="answer.run">
      <select v-model="form.status" class="in" required aria-label="办理状态"><option value="" disabled>请选择结果</option><option v-for="status in steps" :key="status" :value="status">{{ CODES.objection_status[status] }}</option></select>
      <input v-model="form.words" class="in" required maxlength="500" aria-label="答复内容" placeholder="答复内容" />
      <button :disabled="answer.busy.value">保存</button>
    </form>
    <RevealDialog v-if="isRevealing" title="联系方式" :headings="['姓名', '电话']" :reveal="reveal" @close="isRevealing = false" />
    <KeptNote :kept="kept" />
    <ActionNote :refused="answer.refused.value" />
  </div>
</template>

<style scoped>
.objection { padding: 10px 0; border-top: 1px solid var(--line); }
form { display: flex; gap: 8px; margin-top: 6px; }
.in { margin: 0; }
select.in { width: 136px; }
</style>
