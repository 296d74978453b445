<script setup lang="ts">
import { reactive, ref } from 'vue'
import { allPages, api, want } from '../api/client'
import { useQuery } from '../api/query'
import { may } from '../board/board'
import DateField from '../parts/DateField.vue'
import FormDialog from '../parts/FormDialog.vue'
import AudienceSize from '../parts/AudienceSize.vue'
import { onAskedForm } from '../way/errand'
import { dateOf, day } from '../words'
import { allows, toParams, type Project } from './writes'

// What residents are told of the works of the next days.
const props = defineProps<{ project: Project }>()
const params = toParams(props.project)
const estateId = props.project.estate_id
const days = useQuery(() => want(api.GET('/api/v1/staff/projects/{id}/days', { params: toParams(props.project) })))
const writing = ref(false)
onAskedForm(['work_day'], () => (writing.value = allows(props.project, 'report')))
const form = reactive({ on: dateOf(new Date(Date.now() + 86_400_000)), text: '', building_id: '' })
const buildings = useQuery(async () => (writing.value && may('registry.read') ? (await want(allPages.GET('/api/v1/staff/estates/{id}/buildings', { params: { path: { id: estateId } } }))).items : []))

async function store() {
  const { building_id, ...rest } = form
  await want(api.POST('/api/v1/staff/projects/{id}/days', { params, body: { ...rest, ...(building_id !== estateId && { building_id }) } }))
}
const cancelling = ref<{ id: string; on: string; place: string; text: string }>()
async function cancel() {
  await want(api.DELETE('/api/v1/staff/projects/{id}/days/{day_id}', { params: { path: { ...params.path, day_id: cancelling.value!.id } } }))
}
</script>

<template>
  <div v-for="d in days.data.value?.items" :key="d.id" class="line">
    <span class="tag note">要施工</span>
    <p><b>{{ day(d.on) }}</b> {{ d.place }} {{ d.text }}</p>
    <button v-if="allows(project, 'report')" class="link" @click="cancelling = d">取消施工</button>
  </div>
  <FormDialog v-if="writing" title="告诉居民哪天施工" deed="告诉居民" :keep="form" :run="store" @close="writing = false">
    <DateField v-model="form.on" label="日期" required />
    <label>哪一栋<select v-model="form.building_id" required><option value="" disabled>请选择</option><option :value="estateId">整个小区</option><option v-for="b in buildings.data.value" :key="b.id" :value="b.id">{{ b.building }}</option></select></label>
    <label class="w">做什么，居民要注意什么<textarea v-model="form.text" rows="2" required maxlength="500" placeholder="例如：更换入户水管，9 点至 12 点停水" /></label>
    <AudienceSize v-if="form.building_id" :audience="{ type: form.building_id === estateId ? 'estate' : 'building', id: form.building_id }" />
    <p class="w soft">同一天、同一栋再次填写，即修改原有安排。已绑定的住户可在手机的“消息”里看到。</p>
  </FormDialog>
  <FormDialog v-if="cancelling" title="取消施工" deed="确定取消并通知居民" :run="cancel" @close="cancelling = undefined">
    <p class="w">{{ day(cancelling.on) }}　{{ cancelling.place }} {{ cancelling.text }}</p>
  </FormDialog>
</template>
