<script setup lang="ts">
import { computed } from 'vue'
import { useAction } from '../api/action'
import { api, type Schema } from '../api/client'
import { saveFile } from '../api/files'
import { session } from '../api/session'
import ActionNote from '../parts/ActionNote.vue'
import ServiceFiles from '../service/ServiceFiles.vue'
import EvidenceRequests from './EvidenceRequests.vue'

// The files of a sealed result, and how it is checked.
const props = defineProps<{ motion: Schema['StaffMotionBody'] }>()
const headsOnly = props.motion.kind === 'willingness'
const who = headsOnly ? '居民' : '业主'
const path = { id: props.motion.id }

const sm3 = computed(() => (props.motion.roll?.sm3 ?? '').slice(0, 8))
const title = props.motion.title
const file = useAction((name: 'annex' | 'doors' | 'result.xlsx' | 'evidence.zip') => {
  const params = { path }
  if (name === 'annex')
    return saveFile(
      api.GET('/api/v1/staff/motions/{id}/result.pdf', { params: { path, query: { part: name } }, parseAs: 'blob' }),
      title + '结果公告附件.pdf',
    )
  if (name === 'doors')
    return saveFile(
      api.GET('/api/v1/staff/motions/{id}/participation.pdf', { params, parseAs: 'blob' }),
      title + '参与情况表.pdf',
    )
  if (name === 'result.xlsx')
    return saveFile(
      api.GET('/api/v1/staff/motions/{id}/result.xlsx', { params, parseAs: 'blob' }),
      title + '计票明细.xlsx',
    )
  return saveFile(
    api.GET('/api/v1/staff/motions/{id}/evidence.zip', { params, parseAs: 'blob' }),
    title + '核验材料.zip',
  )
})
const FILES = [
  ['doors', '参与情况表', '已附在结果公示后，按楼栋张贴；可单独补印'],
  ['annex', '公告附件', '全文、分项统计和说明，盖章后备查'],
  ['result.xlsx', '计票明细', '含 5 户以上参与的楼栋、单元的选择，不得张贴'],
  ['evidence.zip', '核验材料', '可重新计票；可能凭面积和时间认出住户，不得公开'],
] as const
const hasEvidence = session.member!.rights.includes('evidence.export')
const offered = FILES.filter(([name]) => {
  if (name === 'doors') return props.motion.door_list
  return name !== 'evidence.zip' || hasEvidence
})
</script>

<template>
  <section v-if="session.member!.rights.includes('result.export')" class="card">
    <h2>文件</h2>
    <ul class="queue">
      <li v-for="[name, words, use] in offered" :key="name">
        <span
          >{{ words }}<br /><small class="soft">{{ use }}</small></span
        >
        <button class="link" :aria-label="'下载' + words" :disabled="file.busy.value" @click="file.run(name)">
          下载
        </button>
      </li>
    </ul>
    <p v-if="!motion.door_list" class="hint">本次不公布参与情况表：发布时未选用。</p>
    <p v-if="!hasEvidence" class="hint">核验材料可能认出住户的选择，由街道下载存档。</p>
    <ActionNote :refused="file.refused.value" />
  </section>
  <ServiceFiles v-if="motion.allowed.includes('export_result')" :motion="motion" />
  <EvidenceRequests v-if="session.member!.rights.includes('evidence.answer')" :id="motion.id" />
  <section class="card check">
    <h2>结果核验方式</h2>
    <p>
      <b>{{ who }}本人</b>：在手机上打开这次{{ headsOnly ? '征询' : '表决' }}，凭回执找到自己的一票{{
        headsOnly ? '' : '和计票面积'
      }}。
    </p>
    <p>
      <b>任何人</b>：对照公告上的名册指纹，开头是 <b>{{ sm3 }}</b>。名册有任何改动，指纹即不同。
    </p>
    <p><b>复核单位</b>：用核验材料重新计票，数字应当完全一致。</p>
    <p v-if="headsOnly" class="hint">本次征询用于了解居民的改造意愿，不是业主共同决定，不替代依法应当进行的表决。</p>
    <p v-else class="hint">业主认为决定侵害自己权益的，可在知道之日起一年内请求法院撤销。</p>
  </section>
</template>

<style scoped>
.check p {
  margin-top: 8px;
}
</style>
