<script setup lang="ts">
import { reactive, ref } from 'vue'
import { useAction } from '../api/action'
import CorrectButton from '../corrections/CorrectButton.vue'
import { api, want, type Schema } from '../api/client'
import { saveFile } from '../api/files'
import { useQuery } from '../api/query'
import ActionNote from '../parts/ActionNote.vue'
import DateField from '../parts/DateField.vue'
import FormDialog from '../parts/FormDialog.vue'
import { CODES, dateOf, day } from '../words'
import FormButton from '../parts/FormButton.vue'
import { readNames } from '../parts/nameList'
import NamesInput from '../parts/NamesInput.vue'

// Neighbours who were brought to one table, and what they agreed on.
type Mediation = Schema['ComplaintsMediationSession']
const props = defineProps<{ id: string }>()
const params = { path: { id: props.id } }
const mediations = useQuery(() => want(api.GET('/api/v1/staff/complaints/{id}/mediations', { params })))
const writing = ref(false)
const form = reactive({ held_on: dateOf(), place: '', present: '', facts: '', outcome: '' as Mediation['outcome'], agreement: '', due_on: '' })

async function store() {
  const { agreement, due_on, ...rest } = form
  const present = readNames(form.present).names
  const agreed = form.outcome === 'agreed' ? { agreement, ...(due_on && { due_on }) } : {}
  await want(api.POST('/api/v1/staff/complaints/{id}/mediations', { params, body: { ...rest, present, ...agreed } }))
  await mediations.refresh()
}
const followUp = reactive({ kept: '' as boolean | '', text: '' })
async function follow(mediation_id: string) {
  await want(api.POST('/api/v1/staff/complaints/{id}/mediations/{mediation_id}/follow-up', { params: { path: { ...params.path, mediation_id } }, body: { ...followUp, kept: followUp.kept === true } }))
  await mediations.refresh()
}
const print = useAction((m: Mediation) => {
  const path = { ...params.path, mediation_id: m.id }
  return saveFile(api.GET('/api/v1/staff/complaints/{id}/mediations/{mediation_id}/agreement.pdf', { params: { path }, parseAs: 'blob' }), '调解协议.pdf')
})
</script>

<template>
  <h3>调解 <button class="link" @click="writing = true">登记一次调解</button></h3>
  <div v-for="m in mediations.data.value?.items" :key="m.id">{{ day(m.held_on) }}，{{ m.place }}：{{ CODES.mediation[m.outcome] }}。{{ m.agreement }} <button v-if="m.outcome === 'agreed'" class="link" :disabled="print.busy.value" @click="print.run(m)">打印协议</button>
    <CorrectButton :id="m.id" of="mediations" :name="day(m.held_on) + '的调解'" @corrected="mediations.refresh" />
    <div v-if="m.outcome === 'agreed'">
      <span v-if="m.followed_at" :class="{ late: !m.kept }">{{ day(m.followed_at) }}回访，{{ m.kept ? '已履行' : '未履行' }}：{{ m.follow_up }}　</span>
      <span v-else class="soft">{{ m.due_on ? `履行期限${day(m.due_on)}，` : '' }}待回访　</span>
      <FormButton v-if="!m.followed_at" class="link" words="登记履行情况" :keep="followUp" :keep-for="m.id" :run="() => follow(m.id)" @open="Object.assign(followUp, { kept: '', text: '' })">
        <label>协议履行<select v-model="followUp.kept" required><option value="" disabled>请选择</option><option :value="true">已履行</option><option :value="false">未履行</option></select></label>
        <label class="w">回访情况<textarea v-model="followUp.text" rows="3" required maxlength="2000" /></label>
      </FormButton>
    </div>
  </div>
  <ActionNote :refused="print.refused.value" />
  <FormDialog v-if="writing" title="登记调解" deed="登记" :keep="form" :keep-for="id" :run="store" @close="writing = false">
    <DateField v-model="form.held_on" label="日期" required />
    <label>地点<input v-model="form.place" required maxlength="100" /></label>
    <label class="w">参加人，用顿号隔开<NamesInput v-model="form.present" required /></label>
    <label class="w">事情经过<textarea v-model="form.facts" rows="2" required maxlength="2000" /></label>
    <label>结果<select v-model="form.outcome" required><option value="" disabled>请选择</option><option v-for="(words, outcome) in CODES.mediation" :key="outcome" :value="outcome">{{ words }}</option></select></label>
    <template v-if="form.outcome === 'agreed'">
      <DateField v-model="form.due_on" label="履行期限" />
      <label class="w">协议内容<textarea v-model="form.agreement" rows="2" required maxlength="2000" /></label>
    </template>
  </FormDialog>
</template>

<style scoped>
h3 { font-size: 14px; margin: 14px 0 6px; }
h3 .link { font-size: 13px; font-weight: 400; margin-left: 10px; }
</style>
