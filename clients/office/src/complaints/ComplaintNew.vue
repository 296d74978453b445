<script setup lang="ts">
import { reactive } from 'vue'
import { useRouter } from 'vue-router'
import { useAction } from '../api/action'
import { allPages, api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import KeptNote from '../drafts/KeptNote.vue'
import { useKept } from '../drafts/useKept'
import ActionNote from '../parts/ActionNote.vue'
import PageHead from '../parts/PageHead.vue'
import { CODES } from '../words'
import DangerChoice from './DangerChoice.vue'

// For somebody who calls or walks in. Which department it is for is found from
// the words.
const router = useRouter()
const NO_ESTATE = 'no-estate'
const form = reactive({ kind: 'complaint' as const, channel: '' as 'call' | 'walk_in', estate_id: '', place: '', name: '', phone: '', text: '', danger: '', anonymous: false })
const kept = useKept('complaints', form)
kept.open()
const estates = useQuery(() => want(allPages.GET('/api/v1/staff/estates')))

const file = useAction(async () => {
  const body = Object.fromEntries(Object.entries(form).filter(([, value]) => value !== '' && value !== NO_ESTATE)) as Omit<typeof form, 'danger'>
  const filed: Schema['FiledBody'] = await want(api.POST('/api/v1/staff/complaints', { body }))
  kept.finish()
  await router.push('/complaints/' + filed.id)
})
</script>

<template>
  <PageHead title="代居民登记">
    <template #crumb><RouterLink to="/complaints">投诉</RouterLink> / 新诉求</template>
  </PageHead>
  <KeptNote :kept="kept" />
  <form class="card" @submit.prevent="file.run">
    <div class="form">
      <label class="w">事项<textarea v-model="form.text" rows="4" required maxlength="2000" placeholder="按居民原话填写，系统自动匹配主办部门。" /></label>
      <label>小区<select v-model="form.estate_id" required><option value="" disabled>请选择</option><option :value="NO_ESTATE">不在小区里</option><option v-for="e in estates.data.value?.items" :key="e.id" :value="e.id">{{ e.name }}</option></select></label>
      <label>具体地点<input v-model="form.place" maxlength="100" placeholder="例如：3栋2单元门口" /></label>
      <label>姓名<input v-model="form.name" maxlength="50" /></label>
      <label>电话<input v-model="form.phone" inputmode="tel" /></label>
      <label>来源渠道<select v-model="form.channel" required><option value="" disabled>请选择</option><option v-for="code in ['call', 'walk_in']" :key="code" :value="code">{{ CODES.complaint_channel[code] }}</option></select></label>
      <DangerChoice v-model="form.danger" none="由系统按文字判断" />
    </div>
    <p class="ticks secrecy">
      <label><input v-model="form.anonymous" type="checkbox" /> 本人要求保密</label>
      <span class="soft">部门和交办单上隐去姓名、电话和本人门牌（险情保留门牌）；街道和社区照常联系。</span>
    </p>
    <ActionNote :refused="file.refused.value" />
    <p class="ends"><RouterLink class="button" to="/complaints">返回</RouterLink><button class="go" :disabled="file.busy.value">登记</button></p>
  </form>
</template>

<style scoped>
.secrecy { display: flex; flex-wrap: wrap; align-items: center; gap: 10px; margin-top: 14px; }
</style>
