<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../api/action'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import { session } from '../api/session'
import DoorPaper from '../papers/DoorPaper.vue'
import ActionNote from '../parts/ActionNote.vue'
import LoadState from '../parts/LoadState.vue'
import DeliveryButtons from '../service/DeliveryButtons.vue'
import DeliveryList from '../service/DeliveryList.vue'
import { area, CODES, dayAndTime } from '../words'

const props = defineProps<{ motion: Schema['StaffMotionBody']; home: Schema['DoorsHome'] }>()
const emit = defineEmits<{ noted: [] }>()

type Visit = Schema['StaffVisitedBody']['result']

const path = computed(() => ({ id: props.motion.id, voter_id: props.home.voter_id! }))
const door = useQuery(async () => {
  const [contacts, page] = await Promise.all([
    want(api.GET('/api/v1/staff/motions/{id}/voters/{voter_id}/contacts', { params: { path: path.value } })),
    want(api.GET('/api/v1/staff/properties/{id}/page', { params: { path: { id: props.home.property_id } } })),
  ])
  const story = contacts.visits.map((v) => ({
    ownVisit: v.staff.id === session.member!.id ? v.id : '',
    at: v.at,
    words: CODES.visit[v.result] + (v.staff?.name ? `（${v.staff.name}）` : '') + (v.note && '，' + v.note),
  }))
  return { home: page.home, vote: page.motions?.find((m) => m.id === props.motion.id), story, contacts }
})

const noting = ref(false)
const note = useAction(async (result: Visit) => {
  await want(api.POST('/api/v1/staff/motions/{id}/voters/{voter_id}/visits', { params: { path: path.value }, body: { result } }))
  await noted()
})
const takeBack = useAction(async (visit_id: string) => {
  await want(api.DELETE('/api/v1/staff/motions/{id}/voters/{voter_id}/visits/{visit_id}', { params: { path: { ...path.value, visit_id } } }))
  await noted()
})
async function noted() {
  noting.value = false
  await door.refresh()
  emit('noted')
}
</script>

<template>
  <div class="who">
    <LoadState :data="door.data.value" :failed="door.failed.value" thing="这套房屋" @again="door.refresh">
      <template v-if="door.data.value">
        <h3>{{ home.label }} <span v-if="home.visit && home.state !== 'took_part'" class="tag wait">{{ CODES.visit[home.visit] }}</span></h3>
        <p>{{ door.data.value.home.owners?.map((o) => o.name_masked).join('、') }} · {{ area(door.data.value.home.area_m2 ?? 0) }} ㎡</p>
        <p v-if="door.data.value.vote && door.data.value.vote.participation !== 'none'" class="met-w">{{ CODES.participation[door.data.value.vote.participation] }}，已参与</p>
        <dl>
          <template v-for="line in door.data.value.story" :key="line.at + line.words"><dt>{{ dayAndTime(line.at) }}</dt><dd>{{ line.words }} <button v-if="line.ownVisit && motion.allowed?.includes('visit')" class="link" :disabled="takeBack.busy.value" @click="takeBack.run(line.ownVisit)">撤回走访</button></dd></template>
        </dl>
        <DeliveryList
          :motion-id="motion.id" :voter-id="home.voter_id" :contacts="door.data.value.contacts"
          :editable="motion.allowed.includes('visit')" @changed="noted"
        />
        <div v-if="noting" class="results">
          <button v-for="(words, result) in CODES.visit" :key="result" :disabled="note.busy.value" @click="note.run(result as Visit)">{{ words }}</button>
          <DeliveryButtons :motion-id="motion.id" :voter-id="home.voter_id" :label="home.label" @recorded="noted" />
        </div>
        <p v-else class="acts">
          <button v-if="motion.allowed?.includes('visit')" @click="noting = true">登记走访、送达</button>
          <RouterLink class="button" :to="'/homes/' + home.property_id">查看房屋</RouterLink>
        </p>
        <DoorPaper :motion="motion" :home="home" @changed="noted" />
        <ActionNote :refused="note.refused.value ?? takeBack.refused.value" :done="note.done.value">已记录。</ActionNote>
        <p class="hint">联系电话需说明用途后查看，并留下记录。</p>
      </template>
    </LoadState>
  </div>
</template>

<style scoped>
.results { display: grid; grid-template-columns: 1fr 1fr; gap: 8px; }
.acts { margin-top: 12px; }
</style>
