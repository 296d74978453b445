<script setup lang="ts">
// Taking back a pledge, to a lift or to the estate's works.
import { computed, reactive, ref } from 'vue'
import ChoiceScreen from '../../parts/ChoiceScreen.vue'
import MessageScreen from '../../parts/MessageScreen.vue'
import Opening from '../../parts/Opening.vue'
import { goBack } from '../../platform/navigate'
import { onPageLoad } from '../../platform/params'
import { usePledges } from '../../use/lift'
import { useWrite } from '../../use/write'
import { yuan } from '../../words/amounts'
import { headOfPledge, isEnded, type Pledge } from '../../words/pledge'

const title = '收回'
const id = ref('')
const { all, data, failed, show } = usePledges()
const withdrawn = ref<Pledge>()
const pledge = computed(() => withdrawn.value ?? all.value.find((p) => p.id === id.value))
const who = computed(() => pledge.value?.contributor.label ?? ' ')
const write = reactive(
  useWrite<Pledge>(
    () => 'withdraw.' + id.value,
    (answer) => (withdrawn.value = answer),
  ),
)

function answer(value: string) {
  if (value !== 'withdraw') return goBack()
  write.submit('收回答应出的钱', 'lift/withdraw', 'post', '/api/v1/pledges/{id}/withdraw', { path: { id: id.value } })
}

onPageLoad((params) => {
  id.value = params.id ?? ''
  show()
})
</script>
<template>
  <Opening v-if="!data" :title="title" :failed="failed" @again="show" />
  <MessageScreen v-else-if="!pledge" :title="title" who=" " head="没有找到您家答应出的这笔钱" />
  <MessageScreen v-else-if="pledge && isEnded(pledge)" :title="title" :who="who" :head="headOfPledge(pledge, false)" />
  <ChoiceScreen
    v-else
    :title="title"
    :who="who"
    :question="`答应的${yuan(pledge.amount_fen)}，要收回吗？`"
    :answers="{ withdraw: '收回，不出了', keep: '先留着' }"
    note="改了主意，可以再来答应。"
    verb="确定"
    :write="write"
    @answer="answer"
  />
</template>
