<script setup lang="ts">
import { useRoute } from 'vue-router'
import { api, want, writeCount } from '../api/client'
import { useQuery } from '../api/query'
import CollectionsCard from '../collections/CollectionsCard.vue'
import LoadState from '../parts/LoadState.vue'
import PageHead from '../parts/PageHead.vue'
import { CODES } from '../words'
import WorksCard from './WorksCard.vue'
import { loadProject } from './writes'

// An estate's page for the county and the departments, who read its project but not its register.
const props = defineProps<{ id: string }>()
const route = useRoute()

async function findRunning(): Promise<string | undefined> {
  const { items } = await want(api.GET('/api/v1/staff/projects', { params: { query: { estate_id: props.id } } }))
  return (items.find(({ step, stopped_on: stoppedOn }) => step && !stoppedOn) ?? items[0])?.id
}

const { data, failed, refresh } = useQuery(async () => {
  void writeCount.value
  const id = route.query.project ?? (await findRunning())
  return id ? loadProject(String(id)) : null
})
</script>

<template>
  <LoadState :data="data" :failed="failed" thing="这个项目" @again="refresh">
    <template v-if="data">
      <PageHead :title="data.estate" :lead="`${data.name} · ${CODES.estate_stage[data.stage!]}`">
        <template #crumb><RouterLink to="/projects">改造项目</RouterLink> / {{ data.number }}</template>
      </PageHead>
      <WorksCard :key="data.id" :project="data" stands-alone />
      <CollectionsCard :collections="data.collections" />
    </template>
    <p v-else class="empty">这个小区没有您可以查看的改造项目。</p>
  </LoadState>
</template>
