<script setup lang="ts">
import { computed, onMounted, ref } from 'vue'
import { allPages, api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import DifferentReadings from '../papers/DifferentReadings.vue'
import EntryWarnings from '../doubts/EntryWarnings.vue'
import DeedDialog from '../parts/DeedDialog.vue'
import LoadState from '../parts/LoadState.vue'
import DeliveryDialog from '../service/DeliveryDialog.vue'
import { isPoll } from '../polls/poll'
import { logOut } from '../session/reopen'
import DoorOccupancy from './DoorOccupancy.vue'
import DoorTap from './DoorTap.vue'
import GridDoors from './GridDoors.vue'
import RehearsalNote from '../system/RehearsalNote.vue'
import GridMessages from './GridMessages.vue'
import { isKept, readKept, writeKept, type Contacts, type Result, type Visit } from './kept'
import { keepPage } from './offline'
import PaperCorrection from './PaperCorrection.vue'
import PaperPhoto from './PaperPhoto.vue'
import { useVisits } from './useVisits'

// The grid worker's buildings as doors, in the stairwell, with one hand.
type Home = Schema['DoorsHome']
document.body.dataset.size = 'phone'

const motion = ref('')
const building = ref('')
const stair = ref('')
const picked = ref<Home>()
const photographing = ref(false)
const warnings = ref<string[]>([])
const askingOccupancy = ref(false)
const occupancyNoted = ref('') // at this home
const delivering = ref<Home>()
const correcting = ref('') // the voter whose paper was read differently
const readings = ref<InstanceType<typeof DifferentReadings>>()

const plan = useQuery(async () => {
  const wanted = motion.value
  try {
    const open = await want(allPages.GET('/api/v1/staff/motions', { params: { query: { status: 'open' } } }))
    const titles = open.items.map((m) => ({ id: m.id, title: m.title, estate: m.scope.label ?? '', isPoll: isPoll(m) }))
    const id = wanted || (titles[0]?.id ?? '')
    if (!id) return { id, titles, doors: undefined }
    const doors = await want(api.GET('/api/v1/staff/motions/{id}/doors', { params: { path: { id }, query: { building: '*' } } }))
    const kept = readKept()
    writeKept({ ...kept, at: Date.now(), titles, doors: { ...kept.doors, [id]: doors } })
    return { id, titles, doors }
  } catch (error) {
    const { titles, doors } = readKept()
    const id = wanted || (titles[0]?.id ?? '')
    if (!doors[id]) throw error
    return { id, titles, doors: doors[id] } // without a signal: as it was
  }
})
if (isKept()) { // a weak signal is not waited for
  const { titles, doors } = readKept()
  const id = titles[0]!.id
  plan.data.value = { id, titles, doors: doors[id] }
}
const visits = useVisits(() => void plan.refresh())
onMounted(() => navigator.onLine && keepPage().catch(console.error))

const units = computed(() => plan.data.value?.doors?.units ?? [])
const buildings = computed(() => [...new Set(units.value.map((u) => u.building))])
const here = computed(() => building.value || buildings.value[0])
const stairs = computed(() => units.value.filter((u) => u.building === here.value))
const unit = computed(() => stairs.value.find((u) => u.unit === stair.value) ?? stairs.value[0])

const leaving = ref(false)
const leave = () => (visits.unsent.length ? (leaving.value = true) : void logOut())

const justNoted = computed(() => new Map(visits.unsent.flatMap((v) => (v.result ? [[v.property, v.result] as const] : []))))
const isLeft = (home: Home) => !['took_part', 'unconfirmed'].includes(home.state)
const homesOf = (of: typeof units.value) => of.flatMap((u) => u.floors.flatMap((f) => f.homes))
const left = (of: typeof units.value) => new Set(homesOf(of).filter(isLeft).map((home) => home.voter_id)).size // an owner's homes are one 户
const unsentVoters = computed(() => new Set(visits.unsent.map((v) => v.voter)).size)

function choose(name: string) {
  building.value = name
  stair.value = ''
  picked.value = undefined
}
function enqueue(what: Pick<Visit, 'result' | 'contacts'>) {
  const home = picked.value!
  visits.note({ motion: plan.data.value!.id, voter: home.voter_id!, property: home.property_id, label: home.label, ...what, at: new Date().toISOString() })
}
function noteContacts(contacts: Contacts) {
  enqueue({ contacts })
  occupancyNoted.value = picked.value!.property_id
}
function note(result: Result) {
  if (result === 'left_form' && navigator.onLine) delivering.value = picked.value // a visit alone is no service
  enqueue({ result })
  picked.value = undefined
}
</script>

<template>
  <div class="phone">
    <header><RouterLink to="/account" class="account">账号</RouterLink><h1>{{ plan.data.value?.titles.find((t) => t.id === plan.data.value?.id)?.estate || '我的楼栋' }}</h1><button class="link" @click="leave">退出</button></header>
    <main>
      <RehearsalNote />
      <GridMessages />
      <LoadState :data="plan.data.value" :failed="plan.failed.value" @again="plan.refresh">
        <select v-if="(plan.data.value?.titles.length ?? 0) > 1" v-model="motion" class="in" aria-label="哪一次表决">
          <option value="">{{ plan.data.value!.titles[0]!.title }}</option>
          <option v-for="t in plan.data.value!.titles.slice(1)" :key="t.id" :value="t.id">{{ t.title }}</option>
        </select>
        <p v-if="!unit" class="empty">尚未分配楼栋，或当前没有表决。请联系社区。</p>
        <template v-else>
          <div class="readings"><DifferentReadings ref="readings" :motion-id="plan.data.value!.id" @correct="correcting = $event" /></div>
          <div class="choices"><button v-for="name in buildings" :key="name" :class="{ on: name === here }" :aria-pressed="name === here" @click="choose(name)">{{ name }} 还有 {{ left(units.filter((u) => u.building === name)) }} 户</button></div>
          <div class="choices"><button v-for="u in stairs" :key="u.unit" :class="{ on: u === unit }" :aria-pressed="u === unit" @click="stair = u.unit">{{ u.unit }} {{ left([u]) }} 户</button></div>
          <GridDoors v-model="picked" :unit="unit" :noted="justNoted" />
        </template>
      </LoadState>
    </main>
    <footer>
      <p v-if="visits.refused.value" class="late" role="alert">{{ visits.refused.value }}</p>
      <p v-else-if="picked?.property_id === occupancyNoted" role="status">居住情况已记下</p>
      <p v-if="visits.unsent.length" role="status">等信号，已记下 {{ unsentVoters }} 户</p>
      <DoorTap v-if="picked" :key="picked.property_id" :motion="plan.data.value!.id" :home="picked" :is-poll="plan.data.value!.titles.find((one) => one.id === plan.data.value!.id)?.isPoll" @noted="note" @occupancy="askingOccupancy = true" @close="picked = undefined" @deliver="delivering = picked" @photo="photographing = true" />
      <p v-else>选择门牌，登记走访</p>
    </footer>
    <DeedDialog v-if="leaving" title="现在退出？" deed="放弃并退出" stay="暂不退出" :run="logOut" @close="leaving = false">
      <p>尚有 {{ unsentVoters }} 户的走访记录未上传，退出后将丢失。恢复信号后会自动上传。</p>
    </DeedDialog>
    <DoorOccupancy v-if="picked && askingOccupancy" :label="picked.label" @noted="noteContacts" @close="askingOccupancy = false" />
    <DeliveryDialog
      v-if="delivering" :motion-id="plan.data.value!.id" :voter-id="delivering.voter_id" :label="delivering.label"
      editable at-door @close="delivering = undefined" @changed="plan.refresh"
    />
    <PaperCorrection v-if="correcting" :motion-id="plan.data.value!.id" :voter-id="correcting" @close="correcting = ''" @entered="warnings = $event; readings?.refresh()" />
    <PaperPhoto v-if="photographing" @close="photographing = false" @entered="warnings = $event; plan.refresh()" />
    <EntryWarnings v-model="warnings" />
  </div>
</template>

<style scoped>
.phone { display: flex; flex-direction: column; min-height: 100vh; max-width: 560px; margin: 0 auto; font-size: 18px; }
header { position: sticky; top: 0; z-index: 1; display: grid; place-content: center; height: 48px; background: var(--surface); border-bottom: 1px solid var(--line); }
h1 { font-size: 19px; }
header .account { position: absolute; left: 0; top: 0; padding: 0 16px; line-height: 48px; }
header .link { position: absolute; right: 0; top: 0; height: 48px; padding: 0 16px; }
main { flex: 1; padding: 12px 20px; }
.in { margin-bottom: 8px; font-size: 18px; min-height: 48px; }
.readings :deep(.card) { margin-bottom: 8px; }
.choices { display: flex; flex-wrap: wrap; gap: 8px; margin-bottom: 8px; }
.choices button { flex: 1; min-height: 48px; border: 0; border-radius: 10px; background: var(--surface); color: var(--ink-2); }
.choices .on { background: var(--brand-soft); color: var(--brand-deep); font-weight: 600; }
footer { position: sticky; bottom: 0; padding: 12px 20px 20px; background: var(--surface); border-top: 1px solid var(--line); text-align: center; color: var(--ink-2); }
</style>
