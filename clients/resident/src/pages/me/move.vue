<script setup lang="ts">
// Moving out: it ends one's own binding to a home, and nothing else.
import { computed, reactive, ref } from 'vue'
import { call } from '../../api/call'
import ChoiceScreen from '../../parts/ChoiceScreen.vue'
import MessageScreen from '../../parts/MessageScreen.vue'
import Opening from '../../parts/Opening.vue'
import { goBack, replaceBy } from '../../platform/navigate'
import { onPageLoad } from '../../platform/params'
import { useQuery } from '../../use/query'
import { useWrite } from '../../use/write'

const wayBack = ref<Record<string, string | undefined>>({}) // to a question that she answered at the wrong door
const title = computed(() => (wayBack.value.answer ? '选错了房子' : '搬走'))
const id = ref('')
const done = ref(false)
const { data, failed, show } = useQuery(
  () => 'me',
  () => call('get', '/api/v1/me', {}),
)
const binding = computed(() => data.value?.bindings.find((b) => b.id === id.value && b.status !== 'ended'))
const write = reactive(
  useWrite(
    () => 'move.' + id.value,
    () => (done.value = true),
  ),
)
const note = computed(() => {
  if (binding.value?.status === 'pending')
    return '这份申请就撤回了。社区还没核对的回答，也不再计入。已经计入的还算数，答错了门，请告诉社区。'
  return (
    '以后收不到这一户的消息，也不能在手机上为它投票。投过的票、签过的字仍然算数。' +
    (binding.value?.relation === 'owner' ? '房子还是您的，就请留着；卖了，请告诉社区改名册。' : '')
  )
})

function answer(value: string) {
  if (value !== 'move') return goBack()
  write.submit('搬走的事', 'me/move', 'delete', '/api/v1/me/bindings/{id}', { path: { id: id.value } })
}

onPageLoad(({ id: request, ...rest }) => {
  id.value = request ?? ''
  wayBack.value = rest
  show()
})
</script>
<template>
  <Opening v-if="!data" :title="title" :failed="failed" @again="show" />
  <MessageScreen
    v-else-if="done || !binding"
    :title="title"
    who=" "
    head="这一户去掉了"
    line="弄错了，可以在“我家”里再加上。"
  >
    <button v-if="wayBack.answer" class="do calm" @click="replaceBy('bind/stair', wayBack)">
      重新找我家，再答一次
    </button>
  </MessageScreen>
  <ChoiceScreen
    v-else
    :title="title"
    :who="`${binding.estate} ${binding.label}`"
    question="要去掉这一户吗？"
    :answers="{ move: '去掉', stay: '先留着' }"
    :note="note"
    verb="确定"
    :write="write"
    @answer="answer"
  />
</template>
