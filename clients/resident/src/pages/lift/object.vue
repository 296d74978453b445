<script setup lang="ts">
// An owner's 有意见 on a lift plan. During its publicity it is the formal objection; else it becomes a case, which is
// sent as a report is.
import { onShow } from '@dcloudio/uni-app'
import { computed, onUnmounted, ref, watch } from 'vue'
import { call, type Schema } from '../../api/call'
import { loadAllPages } from '../../api/pages'
import ChoiceButton from '../../parts/Choice.vue'
import ListRow from '../../parts/ListRow.vue'
import MessageScreen from '../../parts/MessageScreen.vue'
import NotHandedIn from '../../parts/NotHandedIn.vue'
import Opening from '../../parts/Opening.vue'
import Pictures from '../../parts/Pictures.vue'
import Screen from '../../parts/Screen.vue'
import { go, replaceBy } from '../../platform/navigate'
import { askForNews, learnNews } from '../../platform/news'
import { onPageLoad, type PageParams } from '../../platform/params'
import { removeStored } from '../../platform/store'
import { isSecondTap } from '../../platform/taps'
import { useReading } from '../../report/reading'
import { useSending } from '../../report/sending'
import SendScreen from '../../report/SendScreen.vue'
import { usePictures } from '../../use/files'
import { useKeptText } from '../../use/keptText'
import { useQuery } from '../../use/query'
import { useWrite } from '../../use/write'
import { dueOf, headOf, type Filed } from '../../words/complaint'
import { day, near } from '../../words/dates'

const title = '加装电梯'
const question = '对装电梯，您有什么意见？'
const disclosure = '社区和办这件事的人，会看到您的姓名和房号。邻居的手机上看不到。'
const worries = ['挡光、挡风', '有噪声', '进出不方便', '出钱或补偿不合适']
const codesOfEndedPublicity = ['publicity_over', 'notice_not_published']

const params = ref<PageParams>({})
const name = (): string => 'report.lift.' + params.value.id
const ticked = ref<string[]>([])
const text = useKeptText(name)
const said = computed(() => [...ticked.value, text.value.trim()].filter(Boolean).join('；'))
const { pictures, ids, pending, failed, take, send, remove, clear } = usePictures(3)

const publicities = useQuery(
  () => 'objectable.' + params.value.id,
  () => call('get', '/api/v1/notices', { query: { lift_plan_id: params.value.id } }),
)
const isTooLate = ref(false)
const publicity = computed(() => (isTooLate.value ? undefined : publicities.data.value?.items[0]))
// Without the server's answer, a formal objection would be sent as a mere case.
const isKindKnown = computed(
  () => !!publicity.value || isTooLate.value || (!!publicities.data.value && !publicities.failed.value),
)
const cases = useQuery(
  () => 'cases',
  () => loadAllPages((page) => call('get', '/api/v1/complaints', { query: page })),
)
const earlier = computed(() => cases.data.value?.items.filter((c) => c.lift_plan_id === params.value.id) ?? [])

const filed = ref<Filed>()
const sending = useSending(name, (answer: Filed) => {
  filed.value = answer
  text.value = ''
})
const objected = ref<Schema['ResidentSaidBody']>()
const objecting = useWrite(
  () => 'objection.lift.' + params.value.id,
  (answer: Schema['ResidentSaidBody']) => (objected.value = answer),
)
const { reading, read } = useReading(
  () => (publicity.value ? said.value : ''),
  () => ({}),
)

const meaning = computed(() => {
  if (!publicity.value) return '社区最迟5个工作日答复您。这不改您的票。正式异议，只能在公示期间提。'
  const until = day(publicity.value.ends_on!) + (publicity.value.ends_provisional ? '（暂定）' : '')
  return `方案正在公示，${until}截止。现在提的是正式异议，社区要答复；内容会写进公示情况说明，不写名字。`
})
const afterFiling = computed(() => {
  if (isTooLate.value) return '公示已经结束，这条不算正式异议。'
  return publicity.value ? '方案正在公示，这条还不算正式异议。' : '这不改您的票，也不算正式异议。'
})
const objectionDue = computed(() => {
  const { due_on: dueOn, due_provisional: isProvisional } = objected.value ?? {}
  return dueOn ? `最晚${day(dueOn)}${isProvisional ? '（暂定）' : ''}答复您。` : ''
})
const isReady = computed(() => !!said.value && !pending.value && !objecting.running.value)
const button = computed(() => {
  if (objecting.running.value) return '正在交'
  if (!said.value) return '先选一样，或写几句'
  if (pending.value) return '照片正在传'
  return failed.value ? '没传上的不要了，交给社区' : '交给社区'
})

onPageLoad((query) => {
  params.value = query
  learnNews()
  publicities.show()
})
onShow(cases.show)
onUnmounted(clear)
watch(objected, () => removeStored('draft.' + name()))
watch(objecting.refused, (why) => why && publicities.refresh())
// The publicity has ended while she typed. Her words still arrive.
watch(objecting.refusedCode, (code) => {
  if (!codesOfEndedPublicity.includes(code)) return
  isTooLate.value = true
  fileCase(ids.value)
})

function toggle(worry: string): void {
  if (isSecondTap(worry)) return
  ticked.value = ticked.value.includes(worry) ? ticked.value.filter((w) => w !== worry) : [...ticked.value, worry]
}

function fileCase(fileIds: string[]): void {
  if (!said.value || sending.unsent || filed.value) return
  const { id, home } = params.value
  const body = { text: '对装电梯有意见：' + said.value, lift_plan_id: id, property_id: home, file_ids: fileIds }
  sending.submit('您说的', 'lift/object', 'post', '/api/v1/complaints', { body })
}

async function handIn(): Promise<void> {
  if (!isReady.value || objected.value) return
  if (!publicity.value) return fileCase(ids.value)
  askForNews('objection')
  const request = { path: { id: publicity.value.id }, body: { text: said.value, file_ids: ids.value } }
  objecting.submit('您的意见', 'lift/object', 'post', '/api/v1/notices/{id}/objections', request)
  // An objection raises no alarm, so a danger in its words is reported too.
  await read()
  if (reading.value?.danger) fileCase([])
}
</script>
<template>
  <SendScreen
    v-if="sending.unsent || filed?.danger"
    :title="title"
    :sending="sending"
    :filed="filed"
    :note="objected && '您的正式异议也交上去了。'"
    @done="replaceBy('report/case', { id: filed?.id })"
  />
  <MessageScreen v-else-if="objected" :title="title" who=" " head="正式异议交给社区了" :line="objectionDue">
    <view v-if="publicity" class="paper list">
      <ListRow head="看办到哪一步" line="在公示里看答复" @open="replaceBy('notice/detail', { id: publicity.id })" />
    </view>
  </MessageScreen>
  <MessageScreen v-else-if="filed" :title="title" who=" " head="意见交给社区了" :line="dueOf(filed) + afterFiling">
    <view class="paper list">
      <ListRow v-if="publicity" head="正式提异议" @open="replaceBy('lift/object', params)" />
      <ListRow head="看办到哪一步" line="也可以再补几句，发照片" @open="go('report/case', { id: filed.id })" />
    </view>
  </MessageScreen>
  <NotHandedIn
    v-else-if="objecting.held.value"
    :title="title"
    who="公示"
    :words="objecting.held.value.words"
    :no-network="objecting.noNetwork.value"
    @again="objecting.again"
  />
  <Screen
    v-else-if="isKindKnown"
    :title="title"
    who="跟社区说"
    :aloud="[question, meaning, ...worries, text, disclosure]"
  >
    <view class="ask">{{ question }}</view>
    <view class="lead plain">{{ meaning }}</view>
    <view v-if="earlier.length" class="paper list">
      <ListRow
        v-for="c in earlier"
        :key="c.id"
        :head="`您${near(c.filed_at)}提过意见`"
        :line="headOf(c)"
        @open="go('report/case', { id: c.id })"
      />
    </view>
    <ChoiceButton v-for="w in worries" :key="w" :label="w" many :on="ticked.includes(w)" @choose="toggle(w)" />
    <view class="field">
      <textarea
        v-model="text"
        class="input words"
        aria-label="别的意见"
        :maxlength="1900"
        placeholder-class="hint"
        placeholder="别的意见，写在这里"
      />
    </view>
    <Pictures :pictures="pictures" :most="3" @take="take" @send="send" @remove="remove" />
    <button v-if="!pictures.length" class="more" @click="take">拍张照片 ›</button>
    <view class="lead small">{{ disclosure }}</view>
    <template #foot>
      <view v-if="objecting.refused.value" class="say now">{{ objecting.refused.value }}</view>
      <view v-else class="say">社区会知道是您提的</view>
      <button :class="['do', isReady ? '' : 'off']" data-eventsync="true" @click="handIn">{{ button }}</button>
    </template>
  </Screen>
  <Opening v-else :title="title" :failed="publicities.failed.value" @again="publicities.refresh" />
</template>
