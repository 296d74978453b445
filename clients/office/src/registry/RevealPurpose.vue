<script setup lang="ts">
import { computed, onBeforeUnmount, watch } from 'vue'
import { useAction } from '../api/action'
import { api, want } from '../api/client'
import { session } from '../api/session'
import { choosePurpose, opening } from './reveal'

// One purpose opens the names and numbers of a list of doors, until the list goes or the session ends. The buildings
// of the listed homes are fetched one by one, and the server logs each of their homes.
const props = defineProps<{ homeIds: string[] }>()
const PURPOSES = ['通知住户', '提醒业主参与', '联系加梯事宜', '联系出资事宜', '核实名册信息', '紧急联络']
const mayReveal = session.member?.rights.includes('person.reveal')
const purpose = computed({ get: (): string => opening.value?.purpose ?? '', set: choosePurpose })
const missingId = computed(() => opening.value && props.homeIds.find((id) => !opening.value!.homes.has(id)))
let building = '' // the one that was requested last

async function openBuildingOf(id: string): Promise<void> {
  const opened = opening.value!
  building = ''
  const home = await want(api.GET('/api/v1/staff/properties/{id}', { params: { path: { id } } }))
  if (opened !== opening.value) return
  building = home.estate + home.building
  const request = { params: { path: { id: home.building_id } }, body: { reason: opened.purpose } }
  const { homes } = await want(api.POST('/api/v1/staff/buildings/{id}/reveal', request))
  opened.homes.set(id, undefined)
  for (const one of homes) opened.homes.set(one.property_id, one)
}

const { run, busy, refused } = useAction(async (): Promise<void> => {
  while (missingId.value) await openBuildingOf(missingId.value)
})
watch([opening, missingId], () => run())
watch(
  () => session.ended,
  () => choosePurpose(''),
)
onBeforeUnmount(() => choosePurpose(''))
defineExpose({ busy })
</script>

<template>
  <div v-if="mayReveal" class="reveal-purpose">
    <select v-model="purpose" class="in" aria-label="查看目的">
      <option value="">{{ purpose ? '收起姓名和电话' : '查看姓名和电话…' }}</option>
      <option v-for="words in PURPOSES" :key="words">{{ words }}</option>
    </select>
    <small v-if="purpose" class="soft">{{ busy ? '正在读取' : '每打开一栋都留有记录，离开本页即收起' }}</small>
    <p v-if="purpose && refused" class="told" role="alert">
      {{ building }}未能打开：{{ refused.message }}
      <button v-if="refused.code !== 'too_many_revealed'" class="link" @click="run">重试</button>
    </p>
  </div>
</template>

<style scoped>
.reveal-purpose {
  display: flex;
  flex-wrap: wrap;
  gap: 4px 10px;
  align-items: center;
  font-size: 14px;
  font-weight: 400;
}
.in {
  width: auto;
  margin: 0;
  padding: 3px 8px;
  font-size: 14px;
}
h2 > .reveal-purpose {
  align-self: center;
  margin-top: -4px; /* the heading keeps its height */
  margin-bottom: -4px;
}
.told {
  flex-basis: 100%;
}
</style>
