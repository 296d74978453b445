<script setup lang="ts">
// The list of doors of a sealed vote: one's own entries and the buildings, or the doors of one building.
import { computed, ref } from 'vue'
import { call, type Schema } from '../../api/call'
import { loadAllPages } from '../../api/pages'
import DenialLink from '../../ballot/DenialLink.vue'
import ListRow from '../../parts/ListRow.vue'
import Opening from '../../parts/Opening.vue'
import Screen from '../../parts/Screen.vue'
import { go, goBack, goHome } from '../../platform/navigate'
import { onPageLoad } from '../../platform/params'
import { useQuery } from '../../use/query'
import { sayNo } from '../../words/entries'
import { sayDoubt } from '../../words/motion'
import { shortTitle } from '../../words/plain'

type DoorList = Schema['ResidentDoorListBody']
const TITLE = '哪些家交了票'
const WAYS = { online: '手机', paper: '纸票', proxy: '代理', none: '—' }
const OWN_WAYS = {
  online: '您家在手机上投了票',
  paper: '您家在纸上投了票',
  proxy: '有人替您家投了票',
  none: '您家没有交票，或者票没有算上',
}
const LEGEND = '“—”是没有交票，或者票没有算上。'

const id = ref('')
const building = ref('')
const { data, failed, show } = useQuery(() => 'doors.' + id.value + building.value, load)
const motion = useQuery(
  () => 'motion.' + id.value,
  () => call('get', '/api/v1/motions/{id}', { path: { id: id.value } }),
)
const own = computed(() =>
  (data.value?.own ?? []).map((door) => {
    const ballot = motion.data.value?.my_ballots.find((b) => b.properties.some((p) => p.id === door.property_id))
    const way = ballot?.accepted ? '手机作答，社区核对' : OWN_WAYS[door.took_part]
    return { ...door, denial: sayNo(ballot), words: sayDoubt(ballot) || way, doubted: ballot?.doubt && ballot }
  }),
)
const aloud = computed(() => ['您家的票，对不对？', ...own.value.flatMap((door) => [door.label, door.words])])

function loadPage(query: { building?: string; page?: number; page_size: number }): Promise<DoorList> {
  return call('get', '/api/v1/motions/{id}/participation', { path: { id: id.value }, query })
}

function load(): Promise<DoorList> {
  if (!building.value) return loadPage({ page_size: 1 })
  return loadAllPages((page) => loadPage({ building: building.value, ...page }))
}

onPageLoad((q) => {
  id.value = q.id ?? ''
  building.value = q.building ?? ''
  show()
  if (!building.value) motion.show()
})
</script>
<template>
  <Opening v-if="!data" :title="TITLE" :failed="failed" @again="show" />
  <Screen v-else-if="building" :title="TITLE" :who="shortTitle(data.title)">
    <view class="ask"
      >{{ building }}，共{{ data.total }}{{ motion.data.value?.kind === 'willingness' ? '户' : '套' }}</view
    >
    <view class="lead plain">{{ LEGEND }}</view>
    <view class="paper list">
      <view v-for="door in data.items" :key="door.property_id" class="row still">
        <view class="strong">{{ door.label }}</view>
        <view class="row-word">{{ WAYS[door.accepted ? 'online' : door.took_part] }}</view>
      </view>
    </view>
    <template #foot><button class="do" @click="goBack">看完了</button></template>
  </Screen>
  <Screen v-else :title="TITLE" :who="shortTitle(data.title)" :aloud="aloud">
    <view class="ask">您家的票，对不对？</view>
    <view v-for="door in own" :key="door.property_id" class="paper">
      <view class="small">{{ door.label }}</view>
      <view class="strong">{{ door.words }}</view>
      <DenialLink v-if="door.doubted" :ballot="door.doubted" />
      <button v-else-if="door.on_paper" class="do calm deny" @click="go('doubts/entered')">{{ door.denial }}</button>
      <view v-else class="small">不对的话，请告诉街道办事处。</view>
    </view>
    <view class="part">看各栋，不写选了什么</view>
    <view class="paper list first">
      <ListRow
        v-for="name in data.buildings"
        :key="name"
        :head="name"
        @open="go('motion/doors', { id, building: name })"
      />
    </view>
    <template #foot><button class="do" @click="goHome">看完了</button></template>
  </Screen>
</template>
<style>
.do.deny {
  margin-top: 12px;
}
</style>
