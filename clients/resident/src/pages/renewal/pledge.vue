<script setup lang="ts">
// A voluntary pledge towards the estate's works: first in what form, then how much.
import { computed, reactive, ref } from 'vue'
import type { Schema } from '../../api/call'
import ChoiceScreen from '../../parts/ChoiceScreen.vue'
import FormScreen from '../../parts/FormScreen.vue'
import MessageScreen from '../../parts/MessageScreen.vue'
import Opening from '../../parts/Opening.vue'
import { replaceBy } from '../../platform/navigate'
import { sumInputType } from '../../platform/sumInput'
import { onPageLoad } from '../../platform/params'
import { useHousehold } from '../../use/household'
import { useWrite } from '../../use/write'
import { readPositiveSum, yuan } from '../../words/amounts'

const title = '为改造出一份'
const { id, home, otherHomes, overview, readParams, failed, show } = useHousehold('estate_id')
const source = ref<'cash' | 'maintenance_fund' | 'in_kind'>()
const typed = ref('')
const write = reactive(
  useWrite<Schema['PledgeBody']>(
    () => 'pledge.' + home.value?.property_id,
    (pledge) => replaceBy('lift/pay', { id: pledge.id }),
  ),
)
const sources = computed<Record<string, string>>(() => ({
  cash: '自己出钱',
  ...(home.value?.relation === 'owner' && { maintenance_fund: '用维修资金' }),
  in_kind: '出工、出物',
}))
const question = computed(() => (source.value === 'in_kind' ? '大约值多少元？' : '您家愿意出多少元？'))
const sum = computed(() => readPositiveSum(typed.value))
const fen = computed(() => sum.value.value)
const chooseSource = (value: string) => (source.value = value as typeof source.value)

function send() {
  if (!home.value || !source.value || !fen.value) return
  const sources = [{ source: source.value, amount_fen: fen.value }]
  write.submit(`您愿意出的${yuan(fen.value)}`, 'renewal/pledge', 'post', '/api/v1/pledges', {
    body: { estate_id: id.value, property_id: home.value.property_id, sources },
  })
}

onPageLoad((params) => {
  readParams(params)
  show()
})
</script>
<template>
  <FormScreen
    v-if="home && (source || write.held)"
    :title="title"
    :who="home.label"
    :aloud="[question]"
    :write="write"
    :button="fen ? `提交：愿意出${yuan(fen)}` : '先填一个数'"
    :ready="!!fen"
    :mistake="sum.problem ?? ''"
    hint="现在不用交钱。交钱以前可以收回"
    @send="send"
  >
    <view class="ask">{{ question }}</view>
    <view class="field">
      <input v-model="typed" class="input" :aria-label="question" :type="sumInputType()" inputmode="decimal" />
    </view>
    <view class="lead">以前这样答应过的，以这次的数为准。</view>
    <button class="more" @click="source = undefined">‹ 换一种出法</button>
  </FormScreen>
  <ChoiceScreen
    v-else-if="home"
    :title="title"
    :who="home.label"
    question="您家想怎么出？"
    :answers="sources"
    :write="write"
    verb="下一步"
    @answer="chooseSource"
  >
    <button
      v-for="other in otherHomes"
      :key="other.id"
      class="more"
      @click="replaceBy('renewal/pledge', { id, home: other.property_id })"
    >
      换成{{ other.label }} ›
    </button>
  </ChoiceScreen>
  <MessageScreen v-else-if="overview && !failed" :title="title" who=" " head="先找到您在这个小区的家" />
  <Opening v-else :title="title" :failed="failed" @again="show" />
</template>
