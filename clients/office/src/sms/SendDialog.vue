<script setup lang="ts">
import { computed, onScopeDispose, ref } from 'vue'
import { useAction } from '../api/action'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import ActionNote from '../parts/ActionNote.vue'
import ChoiceBar from '../parts/ChoiceBar.vue'
import LoadState from '../parts/LoadState.vue'
import ModalDialog from '../parts/ModalDialog.vue'
import TextField from '../system/TextField.vue'
import { CODES, count, fullDayAndTime } from '../words'
import RecipientList from './RecipientList.vue'

const props = defineProps<{ motionId: string; kind: Schema['TextingDraft']['kind'] }>()
const emit = defineEmits<{ close: []; changed: [] }>()
const params = { path: { id: props.motionId } }

// The preview follows what is typed after a pause. Until then nothing can be confirmed.
const typed = ref<Record<string, string>>({})
const previewed = ref(typed.value)
let timer = 0
function setField(name: string, value: string) {
  typed.value = { ...typed.value, [name]: value }
  clearTimeout(timer)
  timer = window.setTimeout(() => (previewed.value = typed.value), 400)
}
onScopeDispose(() => clearTimeout(timer))

const draft = computed(() => ({ ...previewed.value, kind: props.kind }))
const {
  data: preview,
  failed,
  loading,
  refresh,
} = useQuery(() => want(api.POST('/api/v1/staff/motions/{id}/sms/preview', { params, body: draft.value })))
const isReady = computed(
  () => typed.value === previewed.value && !loading.value && !failed.value && !preview.value?.problem,
)

const list = ref<'recipients' | 'left_out'>('recipients')
const lists = computed(() => ({
  recipients: `发送 ${count(preview.value?.recipients.length ?? 0)} 个号码`,
  left_out: `不发送 ${count(preview.value?.left_out.length ?? 0)} 户`,
}))
const reasons = computed(() =>
  Object.entries(CODES.sms_reason).flatMap(([reason, words]) => {
    const n = preview.value?.left_out.filter((row) => row.reason === reason).length
    return n ? [`${words} ${count(n)} 户`] : []
  }),
)
const days = computed(() =>
  preview.value?.schedule.days.map(
    (day) => `${day.from ? fullDayAndTime(day.from) + ' 起' : '确认后立即'}发送 ${count(day.messages)} 条`,
  ),
)

const sending = useAction(async () => {
  try {
    await want(
      api.POST('/api/v1/staff/motions/{id}/sms', { params, body: { ...draft.value, digest: preview.value!.digest } }),
    )
  } catch (refusal) {
    await refresh()
    throw refusal
  } finally {
    emit('changed')
  }
  emit('close')
})
// The second click of a double click must not confirm the preview that has just replaced a stale one.
const confirm = (click: MouseEvent) => click.detail < 2 && sending.run()
</script>

<template>
  <ModalDialog class="sms-send" :title="`发送短信：${CODES.sms_kind[kind]}`" @close="$emit('close')">
    <LoadState :data="preview" :failed="failed" @again="refresh">
      <div v-if="preview" class="sms-columns">
        <div class="form">
          <TextField
            v-for="field in preview.fields"
            :key="field.name"
            :model-value="typed[field.name] ?? field.value"
            :label="`短信中的${field.label}名称`"
            :error="field.problem"
            @update:model-value="setField(field.name, $event)"
          />
          <p class="w sms-text">{{ preview.text }}</p>
          <p v-if="preview.problem" class="w told">{{ preview.problem }}。</p>
          <template v-else>
            <p class="w">
              <strong>{{ lists.recipients }}，预计计费 {{ count(preview.parts) }} 条。</strong><br />
              预计{{ days?.join('；') }}。
            </p>
            <p v-if="preview.schedule.too_late" class="w told" role="alert">
              受每日上限限制，{{ count(preview.schedule.too_late) }} 条在表决截止前无法发出，可请系统管理员调高上限。
            </p>
          </template>
          <p v-if="reasons.length" class="w">不发送：{{ reasons.join('，') }}。</p>
          <p class="w hint">
            超过 70 字的按多条计费。21:00 至 08:00 不发送，本街道每日最多
            {{ count(preview.schedule.daily_limit) }} 条。{{
              kind === 'notice' ? '每个号码只通知一次' : '每个号码每天只提醒一次'
            }}，发出后无法撤回。结果不明的不重发。短信不算送达。
          </p>
        </div>
        <div>
          <ChoiceBar v-model="list" :choices="lists" label="查看名单" />
          <RecipientList :rows="preview[list]" :are-left-out="list === 'left_out'" />
        </div>
      </div>
    </LoadState>
    <ActionNote :refused="sending.refused.value" />
    <p class="ends">
      <button @click="$emit('close')">返回</button>
      <button class="go" :disabled="!isReady || sending.busy.value" @click="confirm">确认发送</button>
    </p>
  </ModalDialog>
</template>

<style scoped>
dialog.sms-send {
  width: min(1040px, calc(100vw - 40px));
}
.sms-columns {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(300px, 1fr));
  gap: 24px;
  align-items: start;
  margin-bottom: 8px;
}
.sms-text {
  padding: 10px 14px;
  border-radius: 8px;
  background: var(--note-soft);
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
</style>
