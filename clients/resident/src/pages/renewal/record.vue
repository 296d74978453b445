<script setup lang="ts">
// An outside record with its totals. An owner's objection becomes a case, so it is sent as a report is.
import { onShow } from '@dcloudio/uni-app'
import { computed, ref, watch } from 'vue'
import { call } from '../../api/call'
import ChoiceButton from '../../parts/Choice.vue'
import ListRow from '../../parts/ListRow.vue'
import MessageScreen from '../../parts/MessageScreen.vue'
import Opening from '../../parts/Opening.vue'
import Screen from '../../parts/Screen.vue'
import { go, goBack, replaceBy } from '../../platform/navigate'
import { onPageLoad } from '../../platform/params'
import { readStored, removeStored, writeStored } from '../../platform/store'
import { useSending } from '../../report/sending'
import SendScreen from '../../report/SendScreen.vue'
import { useQuery } from '../../use/query'
import { dueOf, type Filed } from '../../words/complaint'

const title = '以前办的事'
const question = '哪里跟您知道的不一样？'
const disclosure = '街道和社区会看到您的姓名和房号。邻居的手机上看不到。'
const worries = ['没听说办过这件事', '没有问过我家', '数字或日期不对']

const id = ref('')
const name = (): string => 'report.record.' + id.value
const {
  data: record,
  failed,
  show,
} = useQuery(
  () => 'record.' + id.value,
  () => call('get', '/api/v1/outside-records/{id}', { path: { id: id.value } }),
)
const head = computed(() => `${record.value?.title}：${record.value?.outcome_words}`)

const isObjecting = ref(false)
const worry = ref('')
const text = ref('')
const said = computed(() => [worry.value, text.value.trim()].filter(Boolean).join('；'))
const filed = ref<Filed>()
const sending = useSending(name, showFiled)

onPageLoad((query) => {
  id.value = query.id ?? ''
  text.value = readStored<string>('draft.' + name()) ?? ''
})
onShow(show)
watch(text, (draft) => (draft ? writeStored('draft.' + name(), draft) : removeStored('draft.' + name())))

function handIn(): void {
  if (!said.value || sending.unsent || filed.value) return
  const body = { text: `对“${record.value?.title}”的线下登记有意见：${said.value}`, outside_record_id: id.value }
  sending.submit('您说的', 'renewal/record', 'post', '/api/v1/complaints', { body })
}

function showFiled(answer: Filed): void {
  filed.value = answer
  text.value = ''
}
</script>
<template>
  <SendScreen
    v-if="sending.unsent || filed?.danger"
    :title="title"
    :sending="sending"
    :filed="filed"
    @done="replaceBy('report/case', { id: filed?.id })"
  />
  <MessageScreen
    v-else-if="filed"
    :title="title"
    who=" "
    head="意见交给街道了"
    :line="dueOf(filed) + '答复您以前，不凭这项登记办新的手续。'"
  >
    <view class="paper list">
      <ListRow head="看办到哪一步" line="也可以再补几句，发照片" @open="go('report/case', { id: filed.id })" />
    </view>
  </MessageScreen>
  <Screen v-else-if="isObjecting" :title="title" who="跟街道说" :aloud="[question, ...worries, disclosure, text]">
    <view class="ask">{{ question }}</view>
    <ChoiceButton v-for="w in worries" :key="w" :label="w" :on="worry === w" @choose="worry = w" />
    <view class="lead plain">{{ disclosure }}</view>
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
    <template #foot>
      <button :class="['do', said ? '' : 'off']" @click="handIn">{{ said ? '交给街道' : '先选一样，或写几句' }}</button>
    </template>
  </Screen>
  <Screen v-else-if="record" :title="title" :who="record.place" :aloud="[head, record.mark, ...record.facts]">
    <view class="ask">{{ head }}</view>
    <view class="lead plain">{{ record.mark }}。下面是工作人员照纸上抄的。</view>
    <view class="paper">
      <view v-for="fact in record.facts" :key="fact">{{ fact }}</view>
      <view v-if="record.rule_words" class="small">通过的条件：{{ record.rule_words }}</view>
    </view>
    <view v-if="record.may_object || record.complaint_id" class="paper list">
      <ListRow
        v-if="record.complaint_id"
        head="您提过意见"
        line="看办到哪一步"
        @open="go('report/case', { id: record.complaint_id })"
      />
      <ListRow v-else icon="messageSquareWarning" head="跟我知道的不一样" line="告诉街道" @open="isObjecting = true" />
    </view>
    <template #foot><button class="do" @click="goBack">知道了</button></template>
  </Screen>
  <Opening v-else :title="title" :failed="failed" @again="show" />
</template>
