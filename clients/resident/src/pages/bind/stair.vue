<script setup lang="ts">
// Finding one's home, first step: the stairwell.
import { computed, ref } from 'vue'
import { call } from '../../api/call'
import { loadAllPages } from '../../api/pages'
import Opening from '../../parts/Opening.vue'
import Screen from '../../parts/Screen.vue'
import { go } from '../../platform/navigate'
import { onPageLoad } from '../../platform/params'
import { useQuery } from '../../use/query'
import { readAfter, type AfterBinding } from '../../use/scanned'
import { stairsOf } from '../../words/homes'
import EstateSearch from './EstateSearch.vue'

const after = ref<AfterBinding>({})
const estate = ref('')
const building = ref('') // that a code has named
const estates = useQuery(() => 'estates', () => call('get', '/api/v1/estates', {}))
const units = useQuery(
  () => 'units.' + estate.value,
  () => loadAllPages((page) => call('get', '/api/v1/estates/{id}/units', { path: { id: estate.value }, query: page })),
)
const all = computed(() => stairsOf(units.data.value?.items ?? []))
const named = computed(() => all.value.filter((b) => b.building === building.value))
const practice = computed(() => estates.data.value?.practice)
const stairs = computed(() => (named.value.length ? named.value : all.value))
const list = computed(() => (estate.value ? units : estates))
const name = ref('')

onPageLoad((q) => {
  after.value = readAfter(q)
  building.value = q.building ?? ''
  if (q.estate) choose(q.estate, q.name ?? '')
  else estates.show()
})
function choose(id: string, called: string) {
  estate.value = id
  name.value = called
  units.show()
}
function openDoors(building: string, unit: string) {
  const typed = estate.value === practice.value?.id ? '1' : ''
  go('bind/door', { estate: estate.value, name: name.value, building, unit, typed, ...after.value })
}
function other() {
  estate.value = building.value = ''
  units.data.value = undefined
  estates.show()
}
</script>
<template>
  <Opening v-if="!list.data.value" title="找到您家" :failed="list.failed.value" @again="list.show" />
  <Screen v-else-if="!estate" title="找到您家" who="第1步，共3步" :aloud="['您家在哪个小区？']">
    <view class="ask">您家在哪个小区？</view>
    <EstateSearch v-if="estates.data.value" :unfiltered="estates.data.value" @choose="choose" />
    <button v-if="practice" class="more other" @click="choose(practice.id, practice.name)">微信审核人员入口 ›</button>
  </Screen>
  <Screen v-else title="找到您家" :who="(name ? name + '　' : '') + '第1步，共3步'" :step="building" :aloud="['您家在哪个单元？']">
    <view class="ask">您家在哪个单元？</view>
    <template v-for="b in stairs" :key="b.building">
      <view class="part">{{ b.building }}</view>
      <view class="tiles">
        <button
          v-for="u in b.units"
          :key="u"
          class="tile"
          :aria-label="b.building + u"
          @click="openDoors(b.building, u)"
        >
          {{ u || b.building }}
        </button>
      </view>
    </template>
    <button v-if="stairs.length < all.length" class="more other" @click="building = ''">不是这栋楼 ›</button>
    <button v-else class="more other" @click="other">不是这个小区 ›</button>
  </Screen>
</template>
<style>
.phone .other { margin-top: 14px; }
</style>
