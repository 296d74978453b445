<script setup lang="ts">
import { computed } from 'vue'
import { useAction } from '../api/action'
import { api, type Schema } from '../api/client'
import { saveFile } from '../api/files'
import ActionNote from '../parts/ActionNote.vue'
import LineIcon from '../parts/LineIcon.vue'
import { count } from '../words'

// Doors still to be visited, building by building.
const props = defineProps<{ item: Schema['ReportingJob'] }>()
const motions = computed(() => {
  const byMotion = new Map<string, Schema['ReportingWaiting'][]>()
  for (const place of props.item.places ?? []) {
    const id = place.motion_id ?? ''
    byMotion.set(id, [...(byMotion.get(id) ?? []), place])
  }
  return [...byMotion]
})
const print = useAction((place: Schema['ReportingWaiting']) => {
  const query = { estate_id: place.estate_id!, ...(place.building && { building: place.building }) }
  return saveFile(api.GET('/api/v1/staff/todo.pdf', { params: { query }, parseAs: 'blob' }), `${place.estate}${place.building}入户清单.pdf`)
})
</script>

<template>
  <section class="card">
    <h2><LineIcon name="door-open" />待入户 <small>{{ count(item.count) }} 户尚未参与，选择楼栋可查看门牌</small></h2>
    <div class="cols">
      <div v-for="[id, places] in motions" :key="id">
        <p><b>{{ places[0]!.estate }}</b> <span class="soft">{{ places[0]!.title }}</span></p>
        <table class="t tight">
          <tbody>
            <tr v-for="p in places" :key="p.building"><td><RouterLink :to="{ path: '/motions/' + id, query: { building: p.building } }">{{ p.building || '全部' }}</RouterLink></td><td class="n">还有 {{ count(p.count) }} 户</td><td class="n"><button class="link" :disabled="print.busy.value" :aria-label="'打印清单：' + p.estate + p.building" @click="print.run(p)">打印清单</button></td></tr>
          </tbody>
        </table>
      </div>
    </div>
    <ActionNote :refused="print.refused.value" />
  </section>
</template>

<style scoped>
.cols { grid-template-columns: 1fr 1fr; gap: 32px; }
</style>
