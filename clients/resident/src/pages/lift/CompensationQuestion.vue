<script setup lang="ts">
// Whether an owner accepts her home's compensation. The answer holds for that sum and site, and is no vote.
import { computed, reactive, ref, watch } from 'vue'
import { call, type Schema } from '../../api/call'
import DeniedList from '../../entries/DeniedList.vue'
import FileGallery from '../../parts/FileGallery.vue'
import LineIcon from '../../parts/LineIcon.vue'
import ListRow from '../../parts/ListRow.vue'
import MessageScreen from '../../parts/MessageScreen.vue'
import NotHandedIn from '../../parts/NotHandedIn.vue'
import Opening from '../../parts/Opening.vue'
import OwnSum from '../../parts/OwnSum.vue'
import Screen from '../../parts/Screen.vue'
import { go, replaceBy } from '../../platform/navigate'
import { shieldFromSecondTap } from '../../platform/taps'
import { useKeptText } from '../../use/keptText'
import { useQuery } from '../../use/query'
import { useWrite } from '../../use/write'
import { yuan } from '../../words/amounts'
import { explainCompensation, sayCompensationAnswer, whyNoCompensationQuestion } from '../../words/compensation'
import RefusalSheet from './RefusalSheet.vue'

type Compensation = Schema['CompensationBody']
const props = defineProps<{ mine: Schema['ResidentMyShareBody'] }>()
const emit = defineEmits<{ answered: [Compensation]; outdated: [] }>()
defineOptions({ options: { virtualHost: true } })

const title = '加装电梯'
const QUESTION = '这个补偿，您接受吗？'
const SCOPE = '这里只问补偿，不是投票，也不算您同意装电梯。'
const id = props.mine.plan_id
const params = { id, home: props.mine.property_id }
const name = (): string => `compensation.${id}.${params.home}`
const {
  data: plan,
  failed,
  refresh,
} = useQuery(
  () => 'lift.' + id,
  () => call('get', '/api/v1/lift-plans/{id}', { path: { id } }),
)
const write = reactive(useWrite<Compensation>(name, showSaved))
const note = useKeptText(name)
const isChanging = ref(false)
const isRefusing = ref(false)
const showsDrawings = ref(false)

const obstacle = computed(() => whyNoCompensationQuestion(props.mine))
const isAnswered = computed(() => props.mine.compensation?.answer !== 'unanswered' && !isChanging.value)
const site = computed(() => [plan.value?.works?.place, plan.value?.works?.size].filter(Boolean).join('，'))
const drawings = computed(() =>
  (plan.value?.drawing_ids ?? []).map((file) => ({
    path: `/api/v1/lift-plans/${id}/drawings/${file}`,
    caption: '电梯的图纸',
  })),
)
const cost = computed(() =>
  props.mine.share_fen ? `装电梯，您家另外要出${yuan(props.mine.share_fen)}。` : '装电梯，您家不用出钱。',
)
const aloud = computed(() => [
  site.value,
  '方案给您家补偿' + yuan(props.mine.compensation_fen),
  cost.value,
  SCOPE,
  QUESTION,
])

function showSaved(saved: Compensation): void {
  isChanging.value = false
  note.value = ''
  emit('answered', saved)
}

function showSheet(isOpen: boolean): void {
  isRefusing.value = isOpen && !write.running
  shieldFromSecondTap()
}

/** answer names the older of the versions whose sum and site are on the screen. */
function answer(accept: boolean): void {
  showSheet(false)
  const version = Math.min(props.mine.version, plan.value!.version!)
  const words = `您选的“${accept ? '接受' : '不接受'}”`
  write.submit(words, 'lift/consent', 'put', '/api/v1/lift-plans/{id}/compensation/{property_id}', {
    path: { id, property_id: params.home },
    body: { accept, version, note: accept ? undefined : note.value },
  })
}

// After a refusal by the server there may be another sum or site, which she must read first.
watch(
  () => write.refused,
  (why) => {
    if (!why) return
    emit('outdated')
    void refresh()
  },
)
void refresh()
</script>
<template>
  <NotHandedIn
    v-if="write.held"
    :title="title"
    :who="mine.label"
    :words="write.held.words"
    :no-network="write.noNetwork"
    @again="write.again()"
  />
  <MessageScreen
    v-else-if="obstacle || isAnswered"
    :title="title"
    :who="mine.label"
    :head="obstacle || sayCompensationAnswer(mine.compensation!)"
    :line="obstacle ? '' : explainCompensation(mine.compensation!)"
  >
    <DeniedList :denied="mine.denied" />
    <view class="paper list">
      <ListRow v-if="!obstacle" head="想改一改" @open="isChanging = true" />
      <ListRow v-if="mine.compensation?.on_paper" head="纸上的字不是我签的" @open="go('doubts/entered')" />
      <ListRow head="看方案" @open="go('lift/share', params)" />
      <ListRow
        v-for="other in mine.other_homes"
        :key="other.id"
        :head="`换成${other.label}`"
        @open="replaceBy('lift/consent', { id, home: other.id, about: 'compensation' })"
      />
    </view>
  </MessageScreen>
  <Screen v-else-if="plan" :title="title" :who="mine.label" :aloud="aloud">
    <view v-if="site || drawings.length" class="paper first compensation-site">
      <view class="compensation-head">
        <view class="small"><LineIcon name="mapPin" />电梯装在哪里</view>
        <button v-if="drawings.length" class="more" @click="showsDrawings = !showsDrawings">
          {{ showsDrawings ? '收起图纸' : '看图纸 ›' }}
        </button>
      </view>
      <view class="strong text">{{ site }}</view>
      <FileGallery v-if="showsDrawings" :files="drawings" />
    </view>
    <view class="sub">方案给您家补偿</view>
    <OwnSum :fen="mine.compensation_fen" />
    <view>{{ cost }}</view>
    <view class="strong compensation-scope"><LineIcon name="info" />{{ SCOPE }}</view>
    <DeniedList :denied="mine.denied" />
    <RefusalSheet v-if="isRefusing" v-model="note" @send="answer(false)" @back="showSheet(false)" />
    <template #foot>
      <view v-if="write.slow" class="say strong">网慢，还在交。不用再按</view>
      <view v-else-if="write.refused" class="say now">{{ write.refused }}</view>
      <view class="sub lift-question">{{ QUESTION }}</view>
      <button :class="['do', write.running ? 'off' : 'calm']" @click="answer(true)">接受</button>
      <button :class="['do', write.running ? 'off' : 'calm']" @click="showSheet(true)">不接受，想再商量</button>
    </template>
  </Screen>
  <Opening v-else :title="title" :failed="failed" @again="refresh" />
</template>
<style>
.paper.compensation-site {
  margin-bottom: 12px;
  padding: 10px 16px 14px;
}
.compensation-head {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  justify-content: space-between;
}
.compensation-scope {
  margin-top: 8px;
}
</style>
