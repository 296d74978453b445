<script setup lang="ts">
// One of one's own objections, with the community's latest words on it.
import { computed } from 'vue'
import { showDialog } from '../../platform/dialog'
import { offerText } from '../../use/keptText'
import { useWrite } from '../../use/write'
import { near, sayCorrected } from '../../words/dates'
import { latestReply, objectionWord, sayObjectionDue, type Objection } from '../../words/notice'

const props = defineProps<{
  objection: Objection
  withStatus: boolean
  formName: string // the write whose form gets her words back
}>()
defineOptions({ options: { virtualHost: true } })
const reply = computed(() => latestReply(props.objection))
const due = computed(() => sayObjectionDue(props.objection))
const { running, held, refused, submit } = useWrite(
  () => 'withdraw.' + props.objection.id,
  () => undefined,
)
const button = computed(() => (running.value ? '正在收回' : held.value ? '还没有收回，再试一次 ›' : '不提了，收回 ›'))

function withdraw(): void {
  offerText(props.formName, props.objection.text)
  submit('收回意见', 'notice/detail', 'delete', '/api/v1/objections/{id}', { path: { id: props.objection.id } })
}

function askToWithdraw(): void {
  if (running.value) return
  if (held.value) return withdraw() // she has said so already
  showDialog({
    title: '这条意见，要收回吗？',
    content: '收回以后，社区不再答复。公示结束以前，可以重新提。',
    confirm: '收回，不提了',
    cancel: '先留着',
    answered: (isSure) => isSure && withdraw(),
  })
}
</script>
<template>
  <view class="paper">
    <view v-if="withStatus" class="strong">{{ objectionWord(objection) }}</view>
    <view class="small">您{{ near(objection.at) }}提的</view>
    <view class="quote">{{ objection.text }}</view>
    <template v-if="reply">
      <view class="lead small">社区说</view>
      <view class="quote">{{ reply.words }}{{ sayCorrected(reply) }}</view>
    </template>
    <view v-if="due" :class="['lead', objection.overdue ? 'plain' : '']">{{ due }}</view>
    <view v-if="refused" class="lead now">{{ refused }}</view>
    <button
      v-if="!['settled', 'unsettled'].includes(objection.status)"
      class="more"
      :aria-label="button + objection.text.slice(0, 20)"
      @click="askToWithdraw"
    >
      {{ button }}
    </button>
  </view>
</template>
