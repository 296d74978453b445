<script setup lang="ts">
// Taking a signature back, which is possible until all who pay have signed. The home's pledge ends with it.
import { computed, reactive, ref } from 'vue'
import ChoiceScreen from '../../parts/ChoiceScreen.vue'
import MessageScreen from '../../parts/MessageScreen.vue'
import Opening from '../../parts/Opening.vue'
import { goBack } from '../../platform/navigate'
import { useLift } from '../../use/lift'
import { useWrite } from '../../use/write'

const title = '收回签字'
const { id, mine, failed, show } = useLift()
const done = ref(false)
const write = reactive(
  useWrite(
    () => `agreement.${id.value}.${mine.value?.property_id}`,
    () => (done.value = true),
  ),
)
const outcome = computed(() => {
  if (done.value) return { head: '签字收回了', line: '想签的时候，可以再签。已经交了钱的，请找社区退。' }
  if (write.held || write.running) return undefined
  if (!mine.value?.agreement?.accept) return { head: '您家现在没有签字', line: '' }
  if (mine.value.agreement_formed) return { head: '大家都签齐了，不能自己收回', line: '有想法，请找社区和邻居商量。' }
  return undefined
})

function answer(value: string) {
  if (value !== 'withdraw' || !mine.value) return goBack()
  write.submit('收回签字', 'lift/unsign', 'put', '/api/v1/lift-plans/{id}/agreement/{property_id}', {
    path: { id: id.value, property_id: mine.value.property_id },
    body: { accept: false, agreement_version: mine.value.version },
  })
}
</script>
<template>
  <Opening v-if="!mine" :title="title" :failed="failed" @again="show" />
  <MessageScreen v-else-if="outcome" :title="title" :who="mine.label" :head="outcome.head" :line="outcome.line" />
  <ChoiceScreen
    v-else
    :title="title"
    :who="mine.label"
    question="要收回您家的签字吗？"
    :answers="{ withdraw: '收回签字', keep: '先留着' }"
    note="收回以后，答应出的钱也不算了。"
    verb="确定"
    :write="write"
    @answer="answer"
  />
</template>
