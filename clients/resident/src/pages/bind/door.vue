<script setup lang="ts">
// Finding one's home, second step: the door.
import { computed, ref } from 'vue'
import { call } from '../../api/call'
import { loadAllPages } from '../../api/pages'
import Opening from '../../parts/Opening.vue'
import Screen from '../../parts/Screen.vue'
import { go, replaceBy } from '../../platform/navigate'
import { askForNews, learnNews } from '../../platform/news'
import { onPageLoad } from '../../platform/params'
import { useQuery } from '../../use/query'
import { readAfter, type AfterBinding } from '../../use/scanned'
import { floorsOf, type Door } from '../../words/homes'

const place = ref({ estate: '', building: '', unit: '' })
const name = ref('') // of the estate
const after = ref<AfterBinding>({})
let typed: string | undefined // the practice estate has no phone numbers
const { data, failed, show } = useQuery(
  () => 'doors.' + Object.values(place.value).join('.'),
  () => {
    const { estate, building, unit } = place.value
    return loadAllPages((page) => call('get', '/api/v1/estates/{id}/properties', { path: { id: estate }, query: { building, unit, ...page } }))
  },
)
const floors = computed(() => floorsOf(data.value?.items ?? []))

onPageLoad((q) => {
  place.value = { estate: q.estate ?? '', building: q.building ?? '', unit: q.unit ?? '' }
  after.value = readAfter(q)
  name.value = q.name ?? ''
  typed = q.typed
  show()
  learnNews()
})
let asking = false
/** choose asks for messages here: the next tap opens WeChat's panel for the phone number, and cannot open two. */
async function choose(d: Door) {
  if (asking) return
  asking = true
  await (after.value.answer ? askForNews('answer') : askForNews('binding'))
  asking = false
  go('bind/name', { home: d.id, label: d.building + d.unit + d.room, estate: name.value, ...after.value, typed, nodigits: data.value?.no_documents ? '1' : '' })
}
const chooseOther = () => replaceBy('bind/stair', { estate: place.value.estate, name: name.value, ...after.value })
</script>
<template>
  <Opening v-if="!data" title="找到您家" :failed="failed" @again="show" />
  <Screen v-else title="找到您家" :who="name + place.building + place.unit + '　第2步，共3步'" :aloud="['您家是哪一户？']">
    <view class="ask">您家是哪一户？</view>
    <view v-for="f in floors" :key="f.floor" class="stairs">
      <view>{{ f.floor }}</view>
      <view class="tiles">
        <button v-for="d in f.doors" :key="d.id" class="tile" data-eventsync="true" @click="choose(d)">{{ d.room }}</button>
      </view>
    </view>
    <button class="more" @click="chooseOther">不是这个单元 ›</button>
  </Screen>
</template>
