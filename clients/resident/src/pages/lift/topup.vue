<script setup lang="ts">
// Accepting or declining what a settlement asks above the signed share.
import { computed, reactive, ref } from 'vue'
import ChoiceScreen from '../../parts/ChoiceScreen.vue'
import MessageScreen from '../../parts/MessageScreen.vue'
import Opening from '../../parts/Opening.vue'
import { goBack, replaceBy } from '../../platform/navigate'
import { onPageLoad } from '../../platform/params'
import { usePledges } from '../../use/lift'
import { useWrite } from '../../use/write'
import { yuan } from '../../words/amounts'

const title = '补钱'
const id = ref('')
const { all, data, failed, show } = usePledges()
const pledge = computed(() => all.value.find((p) => p.id === id.value))
const who = computed(() => pledge.value?.contributor.label ?? ' ')
const settlement = computed(() => pledge.value?.settlement)
const write = reactive(
  useWrite(
    () => 'topup.' + id.value,
    () => replaceBy('lift/pay', { id: id.value }),
  ),
)

function answer(value: string): void {
  if (value === 'later' || !settlement.value) return void goBack()
  const path = { id: id.value }
  const body = { settlement_id: settlement.value.id, part_fen: settlement.value.part_fen }
  if (value === 'accept') write.submit('同意补钱', 'lift/topup', 'post', '/api/v1/pledges/{id}/top-up', { path, body })
  else write.submit('不同意补钱', 'lift/topup', 'post', '/api/v1/pledges/{id}/top-up/decline', { path, body })
}

onPageLoad((params) => {
  id.value = params.id ?? ''
  show()
})
</script>
<template>
  <Opening v-if="!data" :title="title" :failed="failed" @again="show" />
  <MessageScreen v-else-if="!settlement?.requested_fen" :title="title" :who="who" head="现在没有要您家同意的钱" />
  <ChoiceScreen
    v-else
    :title="title"
    :who="who"
    :question="`同意多出${yuan(settlement.requested_fen)}吗？`"
    :answers="{ accept: '同意', decline: '不同意', later: '再想想' }"
    :note="`同意了就要交，您家前后一共出${yuan(settlement.part_fen)}。`"
    verb="确定"
    :write="write"
    @answer="answer"
  />
</template>
