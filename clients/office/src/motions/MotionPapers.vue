<script setup lang="ts">
import { ref } from 'vue'
import { api, type Schema } from '../api/client'
import { session } from '../api/session'
import PrintDialog from '../papers/PrintDialog.vue'
import DownloadButton from '../parts/DownloadButton.vue'
import { isPoll, paperOf } from '../polls/poll'
import { loadServiceList } from '../service/service'

// The entries of 打印 on a vote's page.
const props = defineProps<{ motion: Schema['StaffMotionBody'] }>()
const emit = defineEmits<{ printed: [] }>()
const isPrinting = ref(false)
const conducts = session.member!.rights.includes('motions.conduct')
const path = { id: props.motion.id }

function closePrinting() {
  isPrinting.value = false
  emit('printed')
}

const loadNotice = () => api.GET('/api/v1/staff/motions/{id}/notice.pdf', { params: { path }, parseAs: 'blob' })
const loadAuthorisation = () =>
  api.GET('/api/v1/staff/motions/{id}/authorisation.pdf', { params: { path }, parseAs: 'blob' })
const loadResult = () =>
  api.GET('/api/v1/staff/motions/{id}/result.pdf', { params: { path, query: { part: 'wall' } }, parseAs: 'blob' })
</script>

<template>
  <template v-if="motion.allowed.includes('print_papers')">
    <DownloadButton :name="motion.title + '公告.pdf'" :load="loadNotice">{{
      isPoll(motion) ? '打印公告' : '打印表决公告'
    }}</DownloadButton>
    <button @click="isPrinting = true">打印{{ paperOf(motion) }}</button>
    <DownloadButton v-if="!isPoll(motion)" :name="motion.title + '委托书.pdf'" :load="loadAuthorisation"
      >打印空白委托书</DownloadButton
    >
  </template>
  <DownloadButton
    v-if="motion.status === 'closed' && !isPoll(motion) && motion.allowed.includes('export_result')"
    :name="motion.title + '结果公告.pdf'"
    :load="loadResult"
  >
    打印结果公告
  </DownloadButton>
  <DownloadButton
    v-if="conducts && motion.published_at && !isPoll(motion)"
    :name="motion.title + '送达情况表.pdf'"
    :load="() => loadServiceList(motion.id)"
  >
    打印送达情况表
  </DownloadButton>
  <PrintDialog v-if="isPrinting" :motion="motion" @close="closePrinting" />
</template>
