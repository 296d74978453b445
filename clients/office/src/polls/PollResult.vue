<script setup lang="ts">
import { api } from '../api/client'
import ResultVerdict from '../motions/ResultVerdict.vue'
import type { Tally } from '../motions/tally'
import DownloadButton from '../parts/DownloadButton.vue'
import LineIcon from '../parts/LineIcon.vue'
import type { Motion } from './poll'

// A sealed poll's verdict, with its result sheet and the way to post it.
const props = defineProps<{ motion: Motion; tally: Tally }>()

function loadSheet() {
  const params = { path: { id: props.motion.id }, query: { part: 'wall' as const } }
  return api.GET('/api/v1/staff/motions/{id}/result.pdf', { params, parseAs: 'blob' })
}
</script>

<template>
  <div><ResultVerdict :tally="tally" heads-only without-turnout /></div>
  <p v-if="motion.allowed.includes('export_result')" class="acts">
    <RouterLink v-if="!motion.result_notice" class="button go" :to="'/notices/new?motion=' + motion.id">
      {{ motion.annulled ? '起草撤销公告' : '起草结果公示' }}
    </RouterLink>
    <RouterLink
      v-else-if="motion.result_notice.draft"
      class="button go"
      :to="`/notices/${motion.result_notice.id}/draft`"
    >
      打开公示草稿
    </RouterLink>
    <RouterLink v-else class="button" :to="'/notices/' + motion.result_notice.id">查看结果公示</RouterLink>
    <DownloadButton :name="motion.title + '结果公告.pdf'" :load="loadSheet">
      <LineIcon name="printer" /> 打印结果公告
    </DownloadButton>
  </p>
</template>
