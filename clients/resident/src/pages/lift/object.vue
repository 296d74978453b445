<script setup lang="ts">
// An owner's objection to a lift plan (有意见). It becomes a case, so it is sent as a report is.
import { onShow } from '@dcloudio/uni-app'
import { computed, ref, watch } from 'vue'
import { call } from '../../api/call'
import { loadAllPages } from '../../api/pages'
import ChoiceButton from '../../parts/Choice.vue'
import ListRow from '../../parts/ListRow.vue'
import MessageScreen from '../../parts/MessageScreen.vue'
import Screen from '../../parts/Screen.vue'
import { go, replaceBy } from '../../platform/navigate'
import { onPageLoad, type PageParams } from '../../platform/params'
import { readStored, removeStored, writeStored } from '../../platform/store'
import { isSecondTap } from '../../platform/taps'
import { useSending } from '../../report/sending'
import SendScreen from '../../report/SendScreen.vue'
import { useQuery } from '../../use/query'
import { dueOf, headOf, type Filed } from '../../words/complaint'
import { near } from '../../words/dates'

const title = '加装电梯'
const question = '对装电梯，您有什么意见？'
const disclosure = '社区和办这件事的人，会看到您的姓名和房号。邻居的手机上看不到。'
const limits = '这不改您的票。要正式提异议，方案公示时在公示里提。'
const worries = ['挡光、挡风', '有噪声', '进出不方便', '出钱或补偿不合适']

const params = ref<PageParams>({})
const name = (): string => 'report.lift.' + params.value.id
const ticked = ref<string[]>([])
const text = ref('')
const filed = ref<Filed>()
const sending = useSending(name, showFiled)
const cases = useQuery(
  () => 'cases',
  () => loadAllPages((page) => call('get', '/api/v1/complaints', { query: page })),
)
const earlier = computed(() => cases.data.value?.items.filter((c) => c.lift_plan_id === params.value.id) ?? [])
const said = computed(() => [...ticked.value, text.value.trim()].filter(Boolean).join('；'))

onPageLoad((query) => {
  params.value = query
  text.value = readStored<string>('draft.' + name()) ?? ''
})
onShow(cases.show)
watch(text, (draft) => (draft ? writeStored('draft.' + name(), draft) : removeStored('draft.' + name())))

function toggle(worry: string): void {
  if (isSecondTap(worry)) return
  ticked.value = ticked.value.includes(worry) ? ticked.value.filter((w) => w !== worry) : [...ticked.value, worry]
}

function handIn(): void {
  if (!said.value || sending.unsent || filed.value) return
  const body = { text: '对装电梯有意见：' + said.value, lift_plan_id: params.value.id, property_id: params.value.home }
  sending.submit('您说的', 'lift/object', 'post', '/api/v1/complaints', { body })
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
  <MessageScreen v-else-if="filed" :title="title" who=" " head="意见交给社区了" :line="dueOf(filed) + limits">
    <view class="paper list">
      <ListRow head="看办到哪一步" line="也可以再补几句，发照片" @open="go('report/case', { id: filed.id })" />
    </view>
  </MessageScreen>
  <Screen v-else :title="title" who="跟社区说" :aloud="[question, disclosure, ...worries, text, limits]">
    <view class="ask">{{ question }}</view>
    <view class="lead plain">{{ disclosure }}</view>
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
    <view class="lead small">{{ limits }}</view>
    <template #foot>
      <view class="say">社区会知道是您提的</view>
      <button :class="['do', said ? '' : 'off']" @click="handIn">{{ said ? '交给社区' : '先选一样，或写几句' }}</button>
    </template>
  </Screen>
</template>
