<script setup lang="ts">
// Something about one's home is wrong in the list: ask the community to correct it.
import { computed, ref } from 'vue'
import { call } from '../../api/call'
import NextButton from '../../next/NextButton.vue'
import ListRow from '../../parts/ListRow.vue'
import NotHandedIn from '../../parts/NotHandedIn.vue'
import Opening from '../../parts/Opening.vue'
import Screen from '../../parts/Screen.vue'
import { sayHowTold } from '../../platform/news'
import { onPageLoad } from '../../platform/params'
import { shieldFromSecondTap } from '../../platform/taps'
import { useQuery } from '../../use/query'
import { findHome } from '../../use/scanned'
import { useWrite } from '../../use/write'

const WHICH = '哪一套房子的资料不对？'
const words = ref('')
const done = ref(false)
const chosen = ref('')
const me = useQuery(() => 'me', () => call('get', '/api/v1/me', {}))
const homes = computed(() => me.data.value?.bindings.filter((b) => b.status === 'verified') ?? [])
const home = computed(() => (homes.value.length === 1 ? homes.value[0] : homes.value.find((b) => b.property_id === chosen.value)))
const who = computed(() => (home.value ? `${home.value.estate} ${home.value.label}` : ' '))
const { running, refused, noNetwork, held, submit, again } = useWrite(() => 'correction', () => (done.value = true))
onPageLoad(me.show)
function choose(id: string) {
  if (running.value) return
  shieldFromSecondTap()
  chosen.value = id
}
function handIn() {
  if (!words.value.trim() || !home.value || running.value) return
  submit('您说的', 'me/correct', 'post', '/api/v1/me/corrections', { body: { property_id: home.value.property_id, words: words.value } })
}
</script>
<template>
  <NotHandedIn v-if="held" title="改资料" :who="who" :words="held.words" :no-network="noNetwork" @again="again" />
  <Screen v-else-if="done" title="改资料" :who="who" :aloud="['交给社区了', '改好了' + sayHowTold('data_request')]">
    <view class="ask good">交给社区了</view>
    <view class="lead plain">改好了{{ sayHowTold('data_request') }}。</view>
    <template #foot><NextButton /></template>
  </Screen>
  <Opening v-else-if="!me.data.value" title="改资料" :failed="me.failed.value" @again="me.show" />
  <Screen v-else-if="!homes.length" title="改资料" who=" " :aloud="['先找到您家，才能改资料']">
    <view class="ask">先找到您家，才能改资料</view>
    <template #foot><button class="do" @click="findHome()">找到您家</button></template>
  </Screen>
  <Screen v-else-if="!home" title="改资料" who="我的房子" :aloud="[WHICH, ...homes.map((b) => b.estate + b.label)]">
    <view class="ask">{{ WHICH }}</view>
    <view class="paper list">
      <ListRow v-for="b in homes" :key="b.id" :head="`${b.estate} ${b.label}`" :line="b.community" @open="choose(b.property_id)" />
    </view>
  </Screen>
  <Screen v-else title="改资料" :who="who" :aloud="['哪里不对？']">
    <view class="ask">哪里不对？</view>
    <view class="field">
      <textarea
        v-model="words"
        class="input words"
        aria-label="哪里不对"
        :maxlength="500"
        placeholder-class="hint"
        placeholder="比如：面积不对"
      />
    </view>
    <button v-if="homes.length > 1" class="more" @click="choose('')">不是这一套，换一套 ›</button>
    <template #foot>
      <view v-if="refused" class="say now">{{ refused }}</view>
      <button :class="['do', words.trim() && !running ? '' : 'off']" @click="handIn">{{ running ? '正在交' : '交给社区' }}</button>
    </template>
  </Screen>
</template>
