<script setup lang="ts">
// Whether an owner wants a lift, before there is a plan. She can then have the neighbours asked, and she
// reads why the community has deferred the lift.
import { computed, reactive, ref } from 'vue'
import { call, type Schema } from '../../api/call'
import LineIcon from '../../parts/LineIcon.vue'
import ListRow from '../../parts/ListRow.vue'
import MessageScreen from '../../parts/MessageScreen.vue'
import NotHandedIn from '../../parts/NotHandedIn.vue'
import Opening from '../../parts/Opening.vue'
import { showDialog } from '../../platform/dialog'
import { go, replaceBy } from '../../platform/navigate'
import { useOrganiser } from '../../use/organiser'
import { useQuery } from '../../use/query'
import { useWrite } from '../../use/write'
import { OWNERS_ONLY, sayReason } from '../../words/liftsteps'
import { listEstimateWords } from '../../words/organiser'
import OrganiserCard from './OrganiserCard.vue'
import QuestionScreen from './QuestionScreen.vue'

type Home = Schema['ResidentHomeBody']['homes'][number]
type Stance = Schema['LiftIntentBody']['stance']

const props = defineProps<{ home: Home; otherHomes: Home[] }>()
defineOptions({ options: { virtualHost: true } })

const title = '加装电梯'
const STANCES: Record<Stance, string> = { want: '想装', against: '不想装', neutral: '再想想' }
const QUESTION = '想装电梯吗？'
const WHO_SEES = '您怎么答，社区看得到，\n牵头人和邻居看不到'
const unit = { unit_id: props.home.unit_id }
const { data, failed, show } = useQuery(
  () => 'intents.' + unit.unit_id,
  () => call('get', '/api/v1/units/{unit_id}/lift-intents', { path: unit }),
)
const { lead, show: showOrganiser } = useOrganiser(() => props.home)
const isChanging = ref(false)
const mine = computed(() => data.value?.mine.find((intent) => intent.property_id === props.home.property_id))
const write = reactive(useWrite(() => 'intent.' + props.home.property_id, showSaved))
const neighbours = computed(() => {
  const { counts, answers, homes, shown_from, withheld } = data.value!
  if (withheld) return '您是牵头人，看不到各家想不想装。'
  if (!counts) return `满${shown_from}户说了以后，这里能看到有几户想装。`
  return `这个单元共${homes}户，${answers}户说了，${counts.stance.want ?? 0}户想装。`
})

const news = computed(() => {
  const deferral = data.value!.deferral
  if (deferral) return { head: '装电梯的事，社区暂不办理', line: sayReason(deferral.reason) }
  const stance = STANCES[mine.value!.stance]
  return { head: mine.value!.noted ? `社区替您家记下了：${stance}` : `记下了，您家${stance}`, line: neighbours.value }
})
const ownRow = computed(() => {
  if (!mine.value) return { head: '说说您家的想法' }
  if (!data.value!.deferral) return { head: '想改一改' }
  return {
    head: '想改一改',
    line: `${mine.value.noted ? '社区替您家记的' : '您家说的'}是“${STANCES[mine.value.stance]}”`,
  }
})
const isRenewal = computed(() => !!(data.value!.deferral ?? data.value!.campaign_started_at))
const openTrial = () => go('lift/trial', { id: props.home.unit_id, home: props.home.property_id })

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
    title: isRenewal.value ? '要再提一次装电梯吗？' : '要问问邻居想不想装吗？',
    content: '还没说想法的房主能在“消息”里看到，里面没有您的名字。社区也会知道，请社区起草方案。',
    confirm: isRenewal.value ? '再提一次' : '问问邻居',
    cancel: isRenewal.value ? '先不提' : '先不问',
    answered: (isSure) =>
      isSure && write.submit('问问邻居', 'lift/wish', 'post', '/api/v1/units/{unit_id}/lift-campaigns', { path: unit }),
  })
}

show()
if (props.home.relation === 'owner') showOrganiser()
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
    v-else-if="isChanging || !(mine || data?.deferral)"
    :who="home.label"
    :aloud="[QUESTION, ...listEstimateWords(lead), WHO_SEES]"
    note="不算投票，也不是答应出钱"
    :answers="STANCES"
    :write="write"
    @answer="send"
  >
    <view class="ask">{{ QUESTION }}</view>
    <OrganiserCard v-if="lead?.organiser" :lead="lead" />
    <button class="more" @click="openTrial">自己算一算 ›</button>
    <view class="wish-readers">
      <LineIcon name="eyeOff" />
      <view>{{ WHO_SEES }}</view>
    </view>
  </QuestionScreen>
  <MessageScreen v-else :title="title" :who="home.label" :head="news.head" :line="news.line">
    <view v-if="write.refused" class="lead now">{{ write.refused }}</view>
    <view class="paper list">
      <ListRow v-if="data.asking_neighbours" head="已经在问邻居了" line="社区也能看到" still />
      <ListRow v-else-if="isRenewal" head="再提一次" line="告诉社区，也问问邻居" @open="invite" />
      <ListRow v-else head="请邻居也说说" line="给这个单元发消息" @open="invite" />
      <ListRow head="自己算一算" line="每层大约出多少" @open="openTrial" />
      <ListRow :head="ownRow.head" :line="ownRow.line" @open="isChanging = true" />
      <ListRow
        v-for="other in otherHomes"
        :key="other.id"
        :head="`换成${other.label}`"
        @open="replaceBy('lift/wish', { id: home.unit_id, home: other.property_id })"
      />
    </view>
    <OrganiserCard v-if="lead && (lead.organiser || lead.me)" :lead="lead" />
  </MessageScreen>
</template>
