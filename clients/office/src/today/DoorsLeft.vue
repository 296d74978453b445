<script setup lang="ts">
import { computed } from 'vue'
import { useAction } from '../api/action'
import { api, type Schema } from '../api/client'
import { saveFile } from '../api/files'
import ActionNote from '../parts/ActionNote.vue'
import LineIcon from '../parts/LineIcon.vue'
import { count } from '../words'
import { sumOf } from './tasks'

// Doors still to be visited: a row for each estate, with the buildings of each of its votes.
type Place = Schema['ReportingWaiting']
const props = defineProps<{ item: Schema['ReportingJob'] }>()

function groupBy(places: Place[], field: 'estate_id' | 'motion_id'): Place[][] {
  const groups = new Map<string | undefined, Place[]>()
  for (const place of places) groups.set(place[field], [...(groups.get(place[field]) ?? []), place])
  return [...groups.values()]
}

const estates = computed(() =>
  groupBy(props.item.places ?? [], 'estate_id').map((places) => ({
    id: places[0]!.estate_id!,
    name: places[0]!.estate!,
    votes: groupBy(places, 'motion_id'),
  })),
)

const print = useAction((id: string, name: string) => {
  const call = api.GET('/api/v1/staff/todo.pdf', { params: { query: { estate_id: id } }, parseAs: 'blob' })
  return saveFile(call, name + '入户清单.pdf')
})
</script>

<template>
  <section class="card" aria-label="待入户">
    <h2><LineIcon name="door-open" />待入户 <small>{{ count(item.count) }} 户尚未参与</small></h2>
    <table class="t tight">
      <tbody>
        <tr v-for="{ id, name, votes } in estates" :key="id">
          <td class="estate">{{ name }}</td>
          <td>
            <p v-for="places in votes" :key="places[0]!.motion_id" class="vote">
              <RouterLink :to="'/motions/' + places[0]!.motion_id + '?tab=doors'">
                {{ votes.length > 1 ? places[0]!.title + '：' : '' }}还有 {{ count(sumOf(places, 'count')) }} 户
              </RouterLink>
              <RouterLink v-for="p in places.length > 1 ? places : []" :key="p.building" class="soft" :to="p.link">
                {{ p.building }} {{ count(p.count) }} 户
              </RouterLink>
            </p>
          </td>
          <td class="n print">
            <button class="link" :disabled="print.busy.value" :aria-label="'打印清单：' + name" @click="print.run(id, name)">
              打印清单
            </button>
          </td>
        </tr>
      </tbody>
    </table>
    <ActionNote :refused="print.refused.value" />
  </section>
</template>

<style scoped>
.estate {
  width: 26%;
}
.vote {
  display: flex;
  flex-wrap: wrap;
  gap: 2px 14px;
}
.print {
  width: 1%;
  white-space: nowrap;
}
</style>
