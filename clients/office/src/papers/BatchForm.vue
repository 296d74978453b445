<script lang="ts">
const lastCollectors = ['', ''] // the same two people go from estate to estate
</script>

<script setup lang="ts">
import { computed, onMounted, reactive, ref } from 'vue'
import { useAction } from '../api/action'
import { session } from '../api/session'
import ActionNote from '../parts/ActionNote.vue'
import DateField from '../parts/DateField.vue'
import { isPoll, nounOf, paperOf, type Motion, type Paper } from '../polls/poll'
import { CODES } from '../words'
import { attachPapers, logBatch, type Batch } from './batch'
import { describeReceipt, receivedBy, type Receipt } from './receipts'

// A batch's line of the receipt log (收票登记), asked before its first paper. With `papers` it is for those, which were
// typed after the close without one; `logged` is a line that they may belong to. `typedAhead` is the number of papers
// that were typed before the close without a line. `save` stores the line by calling its argument.
const props = defineProps<{
  motion: Motion
  papers: Paper[]
  logged?: Receipt
  typedAhead?: number
  takesFocus?: boolean
  save: (store: () => Promise<Batch | undefined>) => Promise<void>
}>()
const isClosed = computed(() => props.motion.status === 'counting')
const words = isPoll(props.motion)
  ? { title: '收表登记', sheets: '还要录几张', place: '收表地点' }
  : { title: '收票登记', sheets: '这一批几张', place: '收票地点' }
const ownName = session.member!.name || session.member!.username
const form = reactive({
  collectors: [lastCollectors[0] || (isPoll(props.motion) ? '' : ownName), lastCollectors[1]!],
  sheets: undefined as number | undefined,
  way: 'box' as Receipt['way'],
  place: props.motion.ballot_box || props.motion.convener || props.motion.scope.label!,
  receivedAt: isClosed.value ? props.motion.closes_at : new Date().toISOString(),
  isEntered: false,
  reason: '',
})
const showsAll = ref(false)
const root = ref<HTMLFormElement>()
const asksSheets = computed(() => !props.papers.length || !isPoll(props.motion))
const receivedAt = computed(() => receivedBy(form.receivedAt, props.motion.closes_at))
const isTooLate = computed(() => Date.parse(receivedAt.value) >= Date.parse(props.motion.closes_at))
const listVoters = (): string[] => props.papers.map((paper) => paper.voter_id)
let line: { id: string; sheets: number } | undefined // a second try after an error uses it again

async function store(): Promise<Batch> {
  if (!showsAll.value && !isClosed.value) form.receivedAt = new Date().toISOString() // the page may be old
  const voterIds = listVoters()
  const sheets = asksSheets.value ? form.sheets! : voterIds.length
  const batch: Batch = {
    way: form.way,
    place: form.place,
    collectors: form.collectors.flatMap((names) => names.split('、').map((name) => name.trim())).filter(Boolean),
    received_at: receivedAt.value,
    already_entered: form.isEntered,
    reason: form.reason,
  }
  if (line?.sheets !== sheets) line = { id: await logBatch(props.motion, batch, sheets), sheets }
  Object.assign(lastCollectors, form.collectors)
  await attachPapers(props.motion, line.id, voterIds)
  line = undefined
  form.sheets = undefined
  form.isEntered = false
  return batch
}

async function attach(): Promise<undefined> {
  await attachPapers(props.motion, props.logged!.id, listVoters())
}

const log = useAction(props.save)

function focus(): void {
  const fields = [...root.value!.querySelectorAll('input')]
  const first = fields.find((field) => field.required && !field.value) ?? fields[0]!
  first.focus()
}
onMounted(() => props.takesFocus && focus())
defineExpose({ focus })
</script>

<template>
  <form ref="root" class="receipt" :aria-label="words.title" @submit.prevent="log.run(store)">
    <p v-if="papers.length">
      <b>截止后录入的 {{ papers.length }} 张还没有计入。</b>请两名经手人确认是截止前收到的{{
        motion.allowed.includes('extend') ? '；延长的，不用登记' : ''
      }}。
    </p>
    <p v-else-if="isClosed">
      <b>{{ nounOf(motion) }}已截止。</b>先请两名经手人确认这些{{ paperOf(motion) }}是截止前收到的，然后录入。
    </p>
    <p v-else><b>先点清这一批有几张。</b>登记的张数都录完，才能出结果。</p>
    <div class="fields">
      <label v-for="(name, i) in ['经手人一', '经手人二']" :key="name">
        {{ name }}{{ isClosed || !i ? '' : '（选填）'
        }}<input v-model="form.collectors[i]" :required="isClosed || !i" maxlength="50" />
      </label>
      <label v-if="asksSheets">
        {{ words.sheets }}
        <input v-model.number="form.sheets" type="number" required :min="papers.length || 1" />
      </label>
      <label>{{ words.place }}<input v-model="form.place" required maxlength="200" /></label>
    </div>
    <div v-if="showsAll" class="fields">
      <label>
        方式
        <select v-model="form.way">
          <option v-for="(way, code) in CODES.receipt_way" :key="code" :value="code">{{ way }}</option>
        </select>
      </label>
      <DateField
        v-model="form.receivedAt"
        :label="form.way === 'box' ? '封箱时间（停止投入的时间）' : '收到的时间'"
        time
        :error="isTooLate ? '晚于截止时间，无法证明是按时交回的，不能登记。' : undefined"
      />
    </div>
    <label v-if="typedAhead" class="entered">
      <input v-model="form.isEntered" type="checkbox" />补登：这些票已经录入过
      <small>有 {{ typedAhead }} 张录入了但没有登记。登记的是这些票，请勾上；不勾，就当作新收到的，等待录入。</small>
    </label>
    <label v-if="motion.late_receipts">
      为什么现在才登记（原定计票期已过，理由印在结果上）<input v-model="form.reason" required maxlength="200" />
    </label>
    <p class="fields acts">
      <button class="go" :disabled="log.busy.value || isTooLate">
        {{ isClosed ? '确认是截止前收到的' : '登记这一批' }}
      </button>
      <span v-if="!showsAll" class="soft">
        {{ CODES.receipt_way[form.way] }}，{{ isClosed ? '截止时已封箱' : '刚刚收到' }}
        <button type="button" class="link" @click="showsAll = true">改方式、时间</button>
      </span>
      <slot />
    </p>
    <p v-if="logged && (logged.room ?? 0) >= papers.length">
      已有一条登记：{{ describeReceipt(logged) }}。
      <button type="button" :disabled="log.busy.value" @click="log.run(attach)">就是这一批，不另登记</button>
    </p>
    <ActionNote :refused="log.refused.value" />
  </form>
</template>

<style scoped>
.receipt {
  display: grid;
  gap: 8px;
}
.fields {
  display: flex;
  flex-wrap: wrap;
  gap: 8px;
}
.fields > label,
.fields > .date-field {
  flex: 1 1 110px;
}
.acts {
  align-items: center;
  gap: 8px 14px;
}
.entered {
  color: var(--ink);
  font-size: 14px;
}
.entered input {
  display: inline;
  width: auto;
  margin: 0 6px 0 0;
}
.entered small {
  display: block;
  color: var(--ink-2);
}
</style>
