<script setup lang="ts">
// An owner confirms or refuses somebody who says she is her tenant or relative.
import { computed, reactive, ref } from 'vue'
import { call, Refused, type Schema } from '../../api/call'
import CallRow from '../../parts/CallRow.vue'
import ChoiceScreen from '../../parts/ChoiceScreen.vue'
import MessageScreen from '../../parts/MessageScreen.vue'
import Opening from '../../parts/Opening.vue'
import { onPageLoad } from '../../platform/params'
import { useQuery } from '../../use/query'
import { useWrite } from '../../use/write'
import { relationWords } from '../../words/request'

const title = '有人申请'
const id = ref('')
const { data, failed, show, refresh } = useQuery(
  () => 'household.' + id.value,
  () => call('get', '/api/v1/me/household-requests/{id}', { path: { id: id.value } }),
)
const write = reactive(
  useWrite<Schema['RegistryHouseholdRequest']>(
    () => 'household.' + id.value,
    (answered) => (data.value = answered),
  ),
)
const request = computed(() => (failed.value instanceof Refused ? undefined : data.value))
const relation = computed(() => relationWords[request.value?.relation ?? 'owner'])
const note = computed(() => {
  const phone = request.value?.phone_masked
  const who = phone ? `对方留的电话是${phone}。` : '对方没有留电话。'
  const bills = request.value?.relation === 'family' ? '看您家要交的钱和账号，' : ''
  return `${who}拿不准，先问问本人。\n确认后，对方能${bills}看公告、反映问题，替您家填问卷和意愿征询；不能替您表决、签字。`
})
const outcome = computed(
  () =>
    ({
      pending: { head: '这份申请由社区核实', line: '不用您回话。不认识的话，请联系社区。' },
      verified: { head: '这份申请通过了', line: '弄错了，或者不认识，请联系社区解除。' },
      rejected: { head: '这份申请没有通过', line: '弄错了，请对方再申请一次。' },
      ended: { head: '这份申请已经结束了', line: '不用您回话。' },
    })[request.value?.status ?? 'ended'],
)

async function answer(value: string) {
  const path = { id: id.value }
  const body = { confirm: value === 'confirm' }
  await write.submit('您的回话', 'me/household', 'post', '/api/v1/me/household-requests/{id}/answer', { path, body })
  if (write.refused) await refresh() // somebody else may have decided
}

onPageLoad((params) => {
  id.value = params.id ?? ''
  show()
})
</script>
<template>
  <ChoiceScreen
    v-if="request?.can_answer"
    :title="title"
    :who="request.label"
    :question="`${request.name || '没留姓名的这位'}，是您的${relation}吗？`"
    :answers="{ confirm: '是我的' + relation, refuse: '不是' }"
    :note="note"
    :write="write"
    @answer="answer"
  />
  <MessageScreen
    v-else-if="request"
    :title="title"
    :who="request.label"
    :head="outcome.head"
    :line="`对方说是${relation}。${outcome.line}`"
  >
    <view v-if="write.refused" class="lead now">您的回话没有算上：{{ write.refused }}</view>
    <view v-if="request.telephone" class="paper list"><CallRow name="社区电话" :number="request.telephone" /></view>
  </MessageScreen>
  <Opening v-else :title="title" :failed="failed" @again="show" />
</template>
