<script setup lang="ts">
import { reactive, ref } from 'vue'
import { useRouter } from 'vue-router'
import { useAction } from '../api/action'
import { allPages, api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import { session } from '../api/session'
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
const form = reactive({ kind: 'complaint' as const, channel: '' as 'call' | 'walk_in', estate_id: '', place: '', name: '', phone: '', text: '', danger: '', anonymous: false, about_community: false })
const handedIn = ref<Schema['FiledBody']>() // a secret case, which the community that filed it cannot open
const kept = useKept('complaints', form)
kept.open()
const estates = useQuery(() => want(allPages.GET('/api/v1/staff/estates')))

const file = useAction(async () => {
  const body = Object.fromEntries(Object.entries(form).filter(([, value]) => value !== '' && value !== NO_ESTATE)) as Omit<typeof form, 'danger'>
  const filed: Schema['FiledBody'] = await want(api.POST('/api/v1/staff/complaints', { body }))
  kept.finish()
  if (filed.secret && session.member!.role === 'community') return void (handedIn.value = filed)
  await router.push('/complaints/' + filed.id)
})
</script>

<template>
  <PageHead title="代居民登记">
    <template #crumb><RouterLink to="/complaints">投诉</RouterLink> / 新诉求</template>
  </PageHead>
  <KeptNote :kept="kept" />
  <section v-if="handedIn" class="card" role="status">
    <h2>已登记，编号 {{ handedIn.number }}</h2>
    <p>这是保密件，已交给街道，由街道联系本人。请把编号告诉本人。{{ handedIn.about_community ? '社区不能查看对社区的意见。' : handedIn.danger ? '这是险情，社区可以在“险情”里看到隐去姓名和电话的内容。' : '街道派给社区以后，社区才能看到。' }}</p>
    <p v-if="handedIn.emergency_numbers.length" class="told late">先打电话：{{ handedIn.emergency_numbers.map((n) => `${n.label} ${n.number}`).join('、') }}</p>
    <p class="ends"><RouterLink class="button go" to="/complaints">返回投诉</RouterLink></p>
  </section>
  <form v-else class="card" @submit.prevent="file.run">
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
      <label><input v-model="form.about_community" type="checkbox" /> 反映的是社区或者社区工作人员</label>
      <span class="soft">勾了任何一项，都先交街道，只有街道能看原话、联系本人；部门和社区看不到姓名、电话和本人门牌（险情保留门牌）。</span>
    </p>
    <ActionNote :refused="file.refused.value" />
    <p class="ends"><RouterLink class="button" to="/complaints">返回</RouterLink><button class="go" :disabled="file.busy.value">登记</button></p>
  </form>
</template>

<style scoped>
.secrecy { display: flex; flex-wrap: wrap; align-items: center; gap: 10px; margin-top: 14px; }
</style>
