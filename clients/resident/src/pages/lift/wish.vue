<script setup lang="ts">
// Saying whether one wants a lift, before there is a plan. It binds nobody. An owner can then have the neighbours asked.
import { computed, reactive, ref } from 'vue'
import { call, type Schema } from '../../api/call'
import ChoiceButton from '../../parts/Choice.vue'
import ChoiceScreen from '../../parts/ChoiceScreen.vue'
import ListRow from '../../parts/ListRow.vue'
import MessageScreen from '../../parts/MessageScreen.vue'
import Opening from '../../parts/Opening.vue'
import { replaceBy } from '../../platform/navigate'
import { onPageLoad } from '../../platform/params'
import { useHousehold } from '../../use/household'
import { useQuery } from '../../use/query'
import { useWrite } from '../../use/write'

type Intent = Schema['LiftIntentBody']
type Concern = Intent['concerns'][number]
const title = '加装电梯'
const stances: Record<Intent['stance'], string> = { want: '想装', neutral: '都可以', against: '不想装' }
const wills: Record<Intent['will_pay'], string> = { yes: '愿意出', no: '不愿意出', unsure: '还没想好' }
const worries: Record<Concern, string> = {
  daylight: '挡光',
  noise: '太吵',
  access: '挡路',
  value: '房价',
  cost: '太贵',
}

const { id, home, otherHomes, readParams, failed: homeFailed, show: showHome } = useHousehold('unit_id')
const { data, failed, show } = useQuery(
  () => 'intents.' + id.value,
  () => call('get', '/api/v1/units/{unit_id}/lift-intents', { path: { unit_id: id.value } }),
)
const step = ref<'change' | 'pay' | 'invite'>()
const stance = ref<Intent['stance']>('neutral')
const concerns = ref<Concern[]>([])
const mine = computed(() => data.value?.mine.find((intent) => intent.property_id === home.value?.property_id))
const intent = reactive(useWrite(() => 'intent.' + home.value?.property_id, saved))
const campaign = reactive(useWrite(() => 'campaign.' + id.value, saved))
const neighbours = computed(() => {
  if (!data.value) return ''
  const { counts, answers, homes, shown_from } = data.value
  if (!counts) return `满${shown_from}户说了以后，这里能看到有几户想装。`
  return `这个单元共${homes}户，${answers}户说了，${counts.stance.want ?? 0}户想装。`
})
const open = () => Promise.all([show(), showHome()])

function saved(answer: Schema['ResidentUnitIntentsBody']) {
  data.value = answer
  step.value = undefined
}

function chooseStance(value: string) {
  stance.value = value as Intent['stance']
  concerns.value = mine.value?.concerns ?? []
  step.value = 'pay'
}

function toggle(concern: Concern) {
  const others = concerns.value.filter((c) => c !== concern)
  concerns.value = others.length < concerns.value.length ? others : [...others, concern]
}

function send(will: string) {
  const words = `您选的“${stances[stance.value]}”`
  intent.submit(words, 'lift/wish', 'put', '/api/v1/units/{unit_id}/lift-intents/{property_id}', {
    path: { unit_id: id.value, property_id: home.value?.property_id ?? '' },
    body: { stance: stance.value, will_pay: will as Intent['will_pay'], concerns: concerns.value },
  })
}

function invite(value: string) {
  if (value !== 'ask') step.value = undefined
  else
    campaign.submit('问问邻居', 'lift/wish', 'post', '/api/v1/units/{unit_id}/lift-campaigns', {
      path: { unit_id: id.value },
    })
}

onPageLoad((params) => {
  readParams(params)
  open()
})
</script>
<template>
  <Opening v-if="!data || !home" :title="title" :failed="failed ?? homeFailed" @again="open" />
  <ChoiceScreen
    v-else-if="step === 'invite' || campaign.held"
    :title="title"
    :who="home.label"
    question="要问问邻居想不想装吗？"
    :answers="{ ask: '问问邻居', later: '先不问' }"
    note="这个单元用手机的邻居在“消息”里能看到，社区也能看到。消息里没有您的名字。"
    verb="确定"
    :write="campaign"
    @answer="invite"
  />
  <ChoiceScreen
    v-else-if="step === 'pay' || intent.held"
    :title="title"
    :who="home.label"
    question="要是装，您家愿意出钱吗？"
    :answers="wills"
    :write="intent"
    @answer="send"
  >
    <view class="part">担心什么？可以不选</view>
    <ChoiceButton
      v-for="(label, concern) in worries"
      :key="concern"
      :label="label"
      many
      :on="concerns.includes(concern)"
      @choose="toggle(concern)"
    />
  </ChoiceScreen>
  <ChoiceScreen
    v-else-if="step === 'change' || !mine"
    :title="title"
    :who="home.label"
    question="您家想装电梯吗？"
    :answers="stances"
    note="只是先问一问，不是投票，以后还可以改。"
    verb="下一步"
    :write="intent"
    @answer="chooseStance"
  />
  <MessageScreen
    v-else
    :title="title"
    :who="home.label"
    :head="`记下了，您家${stances[mine.stance]}`"
    :line="neighbours"
  >
    <view class="paper list">
      <ListRow v-if="data.campaign_started_at" head="已经在问邻居了" line="社区也能看到" still />
      <ListRow
        v-else-if="home.relation === 'owner'"
        head="请邻居也说说"
        line="给这个单元发消息"
        @open="step = 'invite'"
      />
      <ListRow head="想改一改" :line="`出钱的事，您说${wills[mine.will_pay]}`" @open="step = 'change'" />
      <ListRow
        v-for="other in otherHomes"
        :key="other.id"
        :head="`换成${other.label}`"
        @open="replaceBy('lift/wish', { id, home: other.property_id })"
      />
    </view>
  </MessageScreen>
</template>
