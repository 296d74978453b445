<script lang="ts">
const lastCollectors = ['', ''] // the same two people go from estate to estate
</script>

<script setup lang="ts">
import { onMounted, reactive, ref } from 'vue'
import { useAction } from '../api/action'
import { describeReceipt, type Receipt } from '../papers/receipts'
import ActionNote from '../parts/ActionNote.vue'
import { attachForms, logPile, type Pile } from './pile'
import type { Motion, Paper } from './poll'

// The line of the receipt log for the forms that are typed after the close. With `papers` it is for those, which were
// typed without one; otherwise it comes before the first of a pile. `logged` is a line that they may belong to.
const props = defineProps<{ motion: Motion; papers: Paper[]; logged?: Receipt; takesFocus: boolean }>()
const emit = defineEmits<{ logged: [pile: Pile]; attached: [] }>()
const pile = reactive({
  collectors: [...lastCollectors],
  place: props.motion.ballot_box || props.motion.convener || props.motion.scope.label!,
})
const sheets = ref<number>()
const root = ref<HTMLFormElement>()
let line: { id: string; sheets: number } | undefined // a second try after an error uses it again

const log = useAction(async () => {
  const voterIds = props.papers.map((paper) => paper.voter_id)
  const count = voterIds.length || sheets.value!
  if (line?.sheets !== count) line = { id: await logPile(props.motion, pile, count), sheets: count }
  Object.assign(lastCollectors, pile.collectors)
  await attachForms(props.motion, line.id, voterIds)
  emit('logged', pile)
})

const attach = useAction(async () => {
  const voterIds = props.papers.map((paper) => paper.voter_id)
  await attachForms(props.motion, props.logged!.id, voterIds)
  emit('attached')
})

function focus(): void {
  const fields = [...root.value!.querySelectorAll('input')]
  const first = fields.find((field) => !field.value) ?? fields[0]!
  first.focus()
}
onMounted(() => props.takesFocus && focus())
defineExpose({ focus })
</script>

<template>
  <form ref="root" class="receipt" aria-label="收表登记" @submit.prevent="log.run">
    <p v-if="papers.length">
      <b>截止后录入的 {{ papers.length }} 张还没有计入。</b>请两名经手人确认是截止前收到的{{
        motion.allowed.includes('extend') ? '；延长的，不用登记' : ''
      }}。
    </p>
    <p v-else><b>征询已截止。</b>先请两名经手人确认这些征询表是截止前收到的，然后录一张算一张。</p>
    <div class="fields">
      <label v-for="(name, i) in ['经手人一', '经手人二']" :key="name">
        {{ name }}<input v-model="pile.collectors[i]" required maxlength="50" />
      </label>
      <label v-if="!papers.length">
        还要录几张<input v-model.number="sheets" type="number" required min="1" :max="motion.roll?.heads" />
      </label>
      <label>收表地点<input v-model="pile.place" required maxlength="200" /></label>
      <button class="go" :disabled="log.busy.value">确认是截止前收到的</button>
    </div>
    <p v-if="logged && (logged.room ?? 0) >= papers.length">
      已有一条登记：{{ describeReceipt(logged) }}。
      <button type="button" :disabled="attach.busy.value" @click="attach.run">就是这一批，不另登记</button>
    </p>
    <ActionNote :refused="log.refused.value ?? attach.refused.value" />
  </form>
</template>

<style scoped>
.receipt {
  display: grid;
  gap: 6px;
  padding: 10px 20px 14px;
  background: var(--wait-soft);
}
.fields {
  display: flex;
  flex-wrap: wrap;
  align-items: flex-end;
  gap: 8px;
}
label {
  flex: 1 1 110px;
}
</style>
