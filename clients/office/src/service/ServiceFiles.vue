<script setup lang="ts">
import { api } from '../api/client'
import { useQuery } from '../api/query'
import ActionNote from '../parts/ActionNote.vue'
import DownloadButton from '../parts/DownloadButton.vue'
import { loadService, loadServiceList, type Motion } from './service'
import ServiceCounts from './ServiceCounts.vue'

// The signed service beside a result's files; nothing for a result that was sealed without it.
const props = defineProps<{ motion: Motion }>()
const { id, title } = props.motion
const { data: service, failed } = useQuery(() => loadService(id))
const loadRecord = () =>
  api.GET('/api/v1/staff/motions/{id}/service-record.json', { params: { path: { id } }, parseAs: 'blob' })
const FILES = [
  { words: '送达情况表', type: '.pdf', use: '逐户列明，存档备查，不得张贴', load: () => loadServiceList(id) },
  { words: '送达记录', type: '.json', use: '已签署的送达数字，与核验材料一并保存', load: loadRecord },
]
</script>

<template>
  <ActionNote :refused="failed" />
  <section v-if="service?.signed" class="card">
    <h2>表决票送达</h2>
    <ServiceCounts :motion="motion" :service="service" />
    <ul class="queue">
      <li v-for="{ words, type, use, load } in FILES" :key="type">
        <div>
          {{ words }}<br /><small class="soft">{{ use }}</small>
        </div>
        <DownloadButton class="link" :aria-label="'下载' + words" :name="title + words + type" :load="load"
          >下载</DownloadButton
        >
      </li>
    </ul>
  </section>
</template>
