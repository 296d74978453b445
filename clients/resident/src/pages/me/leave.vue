<script setup lang="ts">
// Log out, or leave for good. Nothing personal stays on the phone after either.
import { computed, ref } from 'vue'
import { call, Refused, Unanswered } from '../../api/call'
import { forgetWrites, waiting } from '../../api/write'
import ChoiceButton from '../../parts/Choice.vue'
import Screen from '../../parts/Screen.vue'
import { goHome } from '../../platform/navigate'
import { wipeStored, writeStored } from '../../platform/store'
import { hasReceipts } from '../../receipts/stored'
import { clearReport } from '../../use/report'

type How = 'out' | 'away'
const ways: { how: How; label: string; note: string }[] = [
  { how: 'out', label: '退出这部手机', note: '手机里不留您的资料，下次打开还能用' },
  { how: 'away', label: '注销，不再用了', note: '消息马上删掉。票、签字、异议、出资记录一直留着，仍然算数。报修、建议、问卷到期才删' },
]
const numberNote = '注销会删掉账号里的手机号。名册上的不删；有票、签字这些记录的，姓名和手机号也跟着记录加密留着。'
const how = ref<How>()
const trouble = ref('')
const running = ref(false)
const receiptNote = hasReceipts() ? '投票的回执也会删掉，要留请先保存' : ''
const warning = computed(() => trouble.value || (waiting.value.length ? `还有${waiting.value.length}件事没有交上去，现在退出就不交了` : receiptNote))
async function leave() {
  if (!how.value || running.value) return
  running.value = true
  try {
    await (how.value === 'out' ? call('delete', '/api/v1/auth/session', {}) : call('delete', '/api/v1/me', {}))
    forgetAll()
  } catch (e) {
    if (!(e instanceof Refused || e instanceof Unanswered)) throw e
    // Without a line the phone forgets its token all the same.
    if (how.value === 'out' && e instanceof Unanswered) forgetAll()
    trouble.value = e.message
  }
  running.value = false
}
function forgetAll() {
  wipeStored()
  forgetWrites()
  clearReport()
  writeStored('loggedOut', true)
  goHome()
}
</script>
<template>
  <Screen title="退出" who="退出或注销" :aloud="['您想怎么办？', ...ways.flatMap((w) => [w.label, w.note]), numberNote]" :after="!how">
    <view class="ask">您想怎么办？</view>
    <ChoiceButton v-for="w in ways" :key="w.how" :label="w.label" :note="w.note" :on="how === w.how" @choose="how = w.how" />
    <view class="lead text">{{ numberNote }}</view>
    <template #foot>
      <view v-if="warning" class="say now">{{ warning }}</view>
      <button :class="['do', how === 'away' ? 'alarm' : '', how && !running ? '' : 'off']" @click="leave">
        {{ how === 'away' ? '确定注销' : how === 'out' ? '退出这部手机' : '先选一个' }}
      </button>
    </template>
  </Screen>
</template>
