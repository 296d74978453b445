<script setup lang="ts">
import { reactive, ref } from 'vue'
import { allPages, api, want } from '../api/client'
import { useQuery } from '../api/query'
import { session } from '../api/session'
import DateField from '../parts/DateField.vue'
import FormDialog from '../parts/FormDialog.vue'
import { dateOf, day } from '../words'
import AudienceSize from '../parts/AudienceSize.vue'

// What residents are told of the works of the next days.
const props = defineProps<{ id: string; estateId: string; mayReport: boolean }>()
const params = { path: { id: props.id } }
const days = useQuery(() => want(api.GET('/api/v1/staff/projects/{id}/days', { params })))
const writing = ref(false)
const form = reactive({ on: dateOf(new Date(Date.now() + 86_400_000)), text: '', building_id: '' })
const buildings = useQuery(async () => (writing.value && session.member!.rights.includes('registry.read') ? (await want(allPages.GET('/api/v1/staff/estates/{id}/buildings', { params: { path: { id: props.estateId } } }))).items : []))

async function store() {
  const { building_id, ...rest } = form
  await want(api.POST('/api/v1/staff/projects/{id}/days', { params, body: { ...rest, ...(building_id !== props.estateId && { building_id }) } }))
  await days.refresh()
}
const cancelling = ref<{ id: string; on: string; place: string; text: string }>()
async function cancel() {
  await want(api.DELETE('/api/v1/staff/projects/{id}/days/{day_id}', { params: { path: { id: props.id, day_id: cancelling.value!.id } } }))
  await days.refresh()
}
</script>

<template>
  <section v-if="mayReport || days.data.value?.total" class="card">
    <h2>这几天施工 <small>填写、修改或取消后，已绑定的住户可在手机的“消息”里看到</small></h2>
    <p v-if="!days.data.value?.total" class="soft">暂无施工安排。</p>
    <p v-for="d in days.data.value?.items" :key="d.id"><b>{{ day(d.on) }}</b>　{{ d.place }} {{ d.text }} <button v-if="mayReport" @click="cancelling = d">取消施工</button></p>
    <p v-if="mayReport" class="more"><button @click="writing = true">写一天的安排</button></p>
    <FormDialog v-if="writing" title="告诉居民哪天施工" deed="告诉居民" :keep="form" :run="store" @close="writing = false">
      <DateField v-model="form.on" label="日期" required />
      <label>哪一栋<select v-model="form.building_id" required><option value="" disabled>请选择</option><option :value="estateId">整个小区</option><option v-for="b in buildings.data.value" :key="b.id" :value="b.id">{{ b.building }}</option></select></label>
      <label class="w">做什么，居民要注意什么<textarea v-model="form.text" rows="2" required maxlength="500" placeholder="例如：更换入户水管，9 点至 12 点停水" /></label>
      <AudienceSize v-if="form.building_id" :audience="{ type: form.building_id === estateId ? 'estate' : 'building', id: form.building_id }" />
      <p class="w soft">同一天、同一栋再次填写，即修改原有安排。</p>
    </FormDialog>
    <FormDialog v-if="cancelling" title="取消施工" deed="确定取消并通知居民" :run="cancel" @close="cancelling = undefined">
      <p class="w">{{ day(cancelling.on) }}　{{ cancelling.place }} {{ cancelling.text }}</p>
    </FormDialog>
  </section>
</template>

<style scoped>
.more { margin-top: 10px; }
</style>
