<script setup lang="ts">
// Whether an owner wants a lift, before there is a plan. She can then have the neighbours asked.
import { computed, reactive, ref } from 'vue'
import { call, type Schema } from '../../api/call'
import ListRow from '../../parts/ListRow.vue'
import MessageScreen from '../../parts/MessageScreen.vue'
import NotHandedIn from '../../parts/NotHandedIn.vue'
import Opening from '../../parts/Opening.vue'
import { showDialog } from '../../platform/dialog'
import { replaceBy } from '../../platform/navigate'
import { useQuery } from '../../use/query'
import { useWrite } from '../../use/write'
import { OWNERS_ONLY } from '../../words/liftsteps'
import QuestionScreen from './QuestionScreen.vue'

type Home = Schema['ResidentHomeBody']['homes'][number]
type Stance = Schema['LiftIntentBody']['stance']

const props = defineProps<{ home: Home; otherHomes: Home[] }>()
defineOptions({ options: { virtualHost: true } })

const title = '加装电梯'
const STANCES: Record<Stance, string> = { want: '想装', neutral: '都可以', against: '不想装' }
const NOTES = ['装电梯还没有方案', '只是先问问，不算投票，以后还可以改。']
const unit = { unit_id: props.home.unit_id }
const { data, failed, show } = useQuery(
  () => 'intents.' + unit.unit_id,
  () => call('get', '/api/v1/units/{unit_id}/lift-intents', { path: unit }),
)
const isChanging = ref(false)
const mine = computed(() => data.value?.mine.find((intent) => intent.property_id === props.home.property_id))
const write = reactive(useWrite(() => 'intent.' + props.home.property_id, showSaved))
const neighbours = computed(() => {
  const { counts, answers, homes, shown_from } = data.value!
  if (!counts) return `满${shown_from}户说了以后，这里能看到有几户想装。`
  return `这个单元共${homes}户，${answers}户说了，${counts.stance.want ?? 0}户想装。`
})

function showSaved(answer: Schema['ResidentUnitIntentsBody']): void {
  data.value = answer
  isChanging.value = false
}

function send(value: string): void {
  const stance = value as Stance
  write.submit(`您选的“${STANCES[stance]}”`, 'lift/wish', 'put', '/api/v1/units/{unit_id}/lift-intents/{property_id}', {
    path: { ...unit, property_id: props.home.property_id },
    body: { stance, will_pay: 'unsure', concerns: mine.value?.concerns },
  })
}

function invite(): void {
  showDialog({
    title: '要问问邻居想不想装吗？',
    content: '这个单元的房主在“消息”里能看到，社区也能看到。消息里没有您的名字。',
    confirm: '问问邻居',
    cancel: '先不问',
    answered: (isSure) =>
      isSure && write.submit('问问邻居', 'lift/wish', 'post', '/api/v1/units/{unit_id}/lift-campaigns', { path: unit }),
  })
}

show()
</script>
<template>
  <NotHandedIn
    v-if="write.held"
    :title="title"
    :who="home.label"
    :words="write.held.words"
    :no-network="write.noNetwork"
    @again="write.again()"
  />
  <MessageScreen v-else-if="home.relation !== 'owner'" :title="title" :who="home.label" :head="OWNERS_ONLY" />
  <Opening v-else-if="!data" :title="title" :failed="failed" @again="show" />
  <QuestionScreen
    v-else-if="!mine || isChanging"
    :who="home.label"
    :aloud="NOTES"
    question="您家想装电梯吗？"
    :answers="STANCES"
    :write="write"
    @answer="send"
  >
    <view class="sub">{{ NOTES[0] }}</view>
    <view class="lead plain">{{ NOTES[1] }}</view>
  </QuestionScreen>
  <MessageScreen
    v-else
    :title="title"
    :who="home.label"
    :head="`记下了，您家${STANCES[mine.stance]}`"
    :line="neighbours"
  >
    <view v-if="write.refused" class="lead now">{{ write.refused }}</view>
    <view class="paper list">
      <ListRow v-if="data.campaign_started_at" head="已经在问邻居了" line="社区也能看到" still />
      <ListRow v-else head="请邻居也说说" line="给这个单元发消息" @open="invite" />
      <ListRow head="想改一改" @open="isChanging = true" />
      <ListRow
        v-for="other in otherHomes"
        :key="other.id"
        :head="`换成${other.label}`"
        @open="replaceBy('lift/wish', { id: home.unit_id, home: other.property_id })"
      />
    </view>
  </MessageScreen>
</template>
