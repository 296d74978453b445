<script setup lang="ts">
import { api } from '../api/client'
import ResultVerdict from '../motions/ResultVerdict.vue'
import type { Tally } from '../motions/tally'
import DownloadButton from '../parts/DownloadButton.vue'
import LineIcon from '../parts/LineIcon.vue'
import type { Motion } from './poll'

// A sealed poll's verdict, and the way to post it. Its result sheet is printed with the notice.
const props = defineProps<{ motion: Motion; tally: Tally }>()

function loadSheet() {
  const params = { path: { id: props.motion.result_notice!.id } }
  return api.GET('/api/v1/staff/notices/{id}/poster.pdf', { params, parseAs: 'blob' })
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
    <template v-else>
      <RouterLink class="button" :to="'/notices/' + motion.result_notice.id">查看结果公示</RouterLink>
      <DownloadButton :name="motion.title + '结果公告.pdf'" :load="loadSheet">
        <LineIcon name="printer" /> 打印结果公告
      </DownloadButton>
    </template>
  </p>
</template>
