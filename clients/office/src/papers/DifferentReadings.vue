<script setup lang="ts">
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import { session } from '../api/session'
import ActionNote from '../parts/ActionNote.vue'
import { differenceInWords } from './marks'

// Entries that a second checker reads differently.
type Reading = Schema['StaffReadingBody']
const props = defineProps<{ motionId: string }>()
defineEmits<{ correct: [voterId: string] }>()

const found = useQuery(async () => {
  const path = { id: props.motionId }
  const { items: readings } = await want(api.GET('/api/v1/staff/motions/{id}/readings', { params: { path } }))
  if (!readings[0]) return null
  const params = { path: { ...path, voter_id: readings[0].voter_id } }
  return { readings, asked: await want(api.GET('/api/v1/staff/motions/{id}/voters/{voter_id}/paper', { params })) }
})
const homesOf = (reading: Reading) => reading.properties.map((p) => p.label).join('、')

function sentenceOf(reading: Reading): string {
  const { entered, entered_by, read, read_by } = reading
  const { asked } = found.data.value!
  const clerk = entered_by.id === session.member?.id ? '您' : entered_by.name
  const first = `${clerk}录入“${differenceInWords(entered, read, asked)}”`
  return `${homesOf(reading)}：${first}，${read_by.name}读作“${differenceInWords(read, entered, asked)}”。`
}
defineExpose({ refresh: () => found.data.value && found.refresh() })
</script>

<template>
  <ActionNote v-if="found.failed.value?.status" :refused="found.failed.value" />
  <section v-if="found.data.value" class="card">
    <h2>复核不一致，待更正</h2>
    <p v-for="reading in found.data.value.readings" :key="reading.voter_id + reading.read_by.id" class="told">
      {{ sentenceOf(reading) }}
      <button class="link" :aria-label="'更正' + homesOf(reading)" @click="$emit('correct', reading.voter_id)">
        更正
      </button>
    </p>
    <p class="hint">请对照原件。录入无误的，请同事再次核对；核对通过前不计入。</p>
  </section>
</template>
