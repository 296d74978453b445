<script lang="ts">
export interface Entered {
  voterId: string
  label: string
  standing: 'counted' | 'unconfirmed' | 'conflict' | 'invalid'
  waits: Waits
  warnings: string[] // of a proxy paper, or one that nobody could have signed
}

/** Makes the form a colleague's check of papers that are typed already. */
export interface Checker {
  open: (line: Line) => Promise<void> // refuses a paper that she cannot check
  compare: (line: Line, marks: Marks) => Promise<boolean> // whether she has read what was typed
}
</script>

<script setup lang="ts">
import { computed, nextTick, onMounted, ref, shallowRef, watch } from 'vue'
import { useAction } from '../api/action'
import { api, want } from '../api/client'
import { Refusal } from '../api/refusal'
import ActionNote from '../parts/ActionNote.vue'
import DateField from '../parts/DateField.vue'
import { findVoters, type FoundHomes } from '../registry/findHomes'
import { ACCEPTED } from '../waiting/answers'
import { CODES, dateOf, homeArea } from '../words'
import ChoiceKeys from './ChoiceKeys.vue'
import { bareCode, CHOICES, describeState, INVALID, isWholeCode, type Entry, type Waits } from './choices'
import DoorChoices from './DoorChoices.vue'
import { entryOf, isComplete, newMarks, questionsOn, typedMarks, type Line, type Marks } from './marks'
import PaperAnswers from './PaperAnswers.vue'
import { storePicture, type Picture } from './pictures'
import PaperSigner from './PaperSigner.vue'
import QuestionMarks from './QuestionMarks.vue'
import { describeReceipt, type Receipt } from './receipts'
import SheetQuestion from './SheetQuestion.vue'
import type { SheetChoice, TypedSheet } from './sheets'
import { useTypeAhead } from './useTypeAhead'

// One paper: its code or door, what was ticked for each question on it, who signed when.
const props = defineProps<{
  motionId?: string // whose papers are being entered
  picture?: Picture
  receipts?: Receipt[] // lines of the receipt log
  plain?: boolean // on a vote's page: door and choice only
  isPoll?: boolean
  checker?: Checker
  goOn?: () => Promise<unknown> // to the next estate, by Page Down
}>()
const emit = defineEmits<{ entered: [paper: Entered, picture?: Picture]; aside: []; shown: [voterId?: string]; marked: [] }>()
const pileReceipt = defineModel<string>('receipt', { default: '' }) // stays from paper to paper

const code = ref('')
const sheet = shallowRef<{ code: string; lines: Line[] }>() // without a code where it was found by its door
const entries = ref<Marks[]>([])
const which = ref<SheetChoice>() // undefined until she says it, at a door that has a paper
let picked: number | 'pending' | undefined // the sheet that she came to correct
const reason = ref('')
const signer = ref('paper') // or proxy, tenant, family, or the id of a representation; empty until she says which
const agent = ref('')
const grantedUntil = ref('')
const ownReceipt = ref<string>() // of an earlier entry, which its correction keeps
const receipt = computed({
  get: () => ownReceipt.value ?? pileReceipt.value,
  set: (id) => ((ownReceipt.value === undefined ? pileReceipt : ownReceipt).value = id),
})
const pileDay = ref(dateOf()) // stays from paper to paper
const ownDay = ref<string>() // of an earlier entry, which its correction keeps
const signedOn = computed({
  get: () => ownDay.value ?? pileDay.value,
  set: (day) => ((ownDay.value === undefined ? pileDay : ownDay).value = day),
})
const question = ref<InstanceType<typeof SheetQuestion>>()
const codeField = ref<HTMLInputElement>()
const reasonField = ref<HTMLInputElement>()
const choiceLists = ref<{ focus: () => void }[]>([])
const root = ref<HTMLElement>()
const keys = useTypeAhead(root, codeField, props.goOn ? ['Enter', 'PageDown'] : undefined)
const showsSigning = ref(!props.plain)
const isDoor = computed(() => !!props.motionId && !!code.value.trim() && !isWholeCode(code.value))
const offered = shallowRef<FoundHomes>() // for a door that names no home for certain
const offers = ref<InstanceType<typeof DoorChoices>>()
const pictured = shallowRef<Line[]>() // the paper whose code the picture shows

const home = computed(() => sheet.value?.lines.find((line) => line.motion_id === props.motionId) ?? sheet.value?.lines[0])
const otherPaper = computed(() => {
  if (!sheet.value || !props.picture?.code) return false
  if (sheet.value.code) return bareCode(sheet.value.code) !== bareCode(props.picture.code)
  return !!pictured.value && !pictured.value.some((line) => line.voter_id === home.value!.voter_id)
})
const typedSheets = computed((): TypedSheet[] => (home.value?.sheets?.length ? home.value.sheets : (sheet.value?.lines.find((line) => line.sheets?.length)?.sheets ?? [])))
const again = computed(() => typedSheets.value.length > 0)
const retractable = computed(() => corrected.value ?? (props.checker || typedSheets.value.length === 1 ? typedSheets.value[0] : undefined))
const asksWhich = computed(() => !props.checker && typedSheets.value.some((typed) => !typed.accepted))
const corrected = computed(() => typedSheets.value.find((typed) => typed.sheet === which.value))
const STANDS = { none: '还未参与', online: '已在手机上投票', paper: '已录入', proxy: '代理人已投票' }
const PLAIN_STANDS = { none: '还未参与', online: '已在手机上回答', paper: '已经录入过', proxy: '已由代理人回答' }
const isAccepted = computed(() => !!home.value?.accepted && home.value.paper_state === 'counted')
const REPLACES_ACCEPTED = ACCEPTED + '；再录入就按纸质的算'
const ANSWER_WAITS = '这户有手机作答，请先核对；录入房主签的征询表后它就不能计入'
const BY_NON_OWNER = '租户或家里人答过；再录入房主签的，就按房主的算'
watch(home, (line) => emit('shown', line?.voter_id))
function describeHome(line: Line): string {
  if (typedSheets.value.length > 1) return `已录入 ${typedSheets.value.length} 张`
  if (line.by_non_owner && !line.unconfirmed && !line.conflict) return BY_NON_OWNER
  if (isAccepted.value) return REPLACES_ACCEPTED
  if (props.isPoll) return again.value && line.participation !== 'online' ? PLAIN_STANDS.paper : PLAIN_STANDS[line.participation]
  const isPending = ['unconfirmed', 'conflict', 'invalid'].includes(line.paper_state ?? '')
  return isPending ? `已录入，${describeState(line.paper_state!, line)}` : STANDS[line.participation]
}
const representatives = computed((): Record<string, string> => {
  const earlier = corrected.value?.representation_id
  const named = Object.fromEntries((home.value?.representatives ?? []).map((r) => [r.id, `${CODES.basis[r.basis]} ${r.name_masked}`]))
  return earlier ? { [earlier]: '原来录入的代表人', ...named } : named // a grid worker gets no list
})
const signers = computed((): Record<string, string> => ({
  ...(home.value?.poll ? { paper: '房主', family: '家里人', tenant: '租户' } : { paper: '业主本人' }),
  ...representatives.value,
}))
const paperWords = props.isPoll ? '征询表上勾的是' : '表决票上勾的是'
const asksReason = computed(() => !!corrected.value && !props.isPoll)
// A paper that came late takes no sheet of the log, unless it must displace an entry that has one.
const cameLate = computed(() => entries.value.every((e) => e.choice === 'invalid' && e.invalid_reason === 'late') && (!corrected.value || corrected.value.receipt_missing))

/** A correction keeps who signed. Where the owner has a representative, only the paper can tell. */
function proposeSigner(earlier?: TypedSheet): string {
  if (!earlier) return home.value!.representatives?.length ? '' : 'paper'
  if (earlier.channel === 'proxy') return 'proxy'
  return earlier.representation_id ?? (earlier.relation === 'owner' ? 'paper' : earlier.relation)
}

/** Fills the form for a further sheet, or with all that was typed from the sheet to correct. */
async function begin(choice?: SheetChoice) {
  which.value = choice
  const earlier = corrected.value
  entries.value = sheet.value!.lines.map((line) => typedMarks(line, line.sheets?.find((typed) => typed.sheet === choice)))
  signer.value = proposeSigner(earlier)
  agent.value = reason.value = ''
  grantedUntil.value = earlier?.proxy_until ?? ''
  if (signer.value === 'proxy') showsSigning.value = true
  const findReceipt = (id?: string) => props.receipts?.find((r) => r.id === id)
  ownReceipt.value = findReceipt(earlier?.receipt_id)?.id
  ownDay.value = earlier?.signed_on
  const lastDay = dateOf(findReceipt(pileReceipt.value)?.received_at ?? home.value!.closes_at)
  if (pileDay.value > lastDay) pileDay.value = lastDay
  await nextTick()
  if (asksWhich.value && !choice) question.value?.focus()
  else choiceLists.value[0]?.focus()
}

/** Only a door without a paper, or a sheet that she came to correct, needs no question. */
function proposeSheet(): SheetChoice | undefined {
  const papers = typedSheets.value.filter((typed) => !typed.accepted)
  if (props.checker || !again.value) return undefined
  if (!papers.length) return 'another'
  const pending = papers.find((typed) => typed.check_missing) ?? papers[papers.length - 1]!
  return picked === 'pending' ? pending.sheet : papers.find((typed) => typed.sheet === picked)?.sheet
}

const find = useAction(async (voter_id?: string) => {
  const typed = code.value
  if (!voter_id && isDoor.value) {
    const voters = await findVoters(typed.trim(), props.motionId!)
    if (typed !== code.value) return true // outdated
    voter_id = voters.certainId
    if (!voter_id) return void (offered.value = voters)
  }
  const found = voter_id
    ? { code: '', lines: [await want(api.GET('/api/v1/staff/motions/{id}/voters/{voter_id}/paper', { params: { path: { id: props.motionId!, voter_id } } }))] }
    : await want(api.GET('/api/v1/staff/sheets/{code}', { params: { path: { code: bareCode(typed) } } }))
  if (voter_id && props.picture?.code) {
    const params = { path: { code: bareCode(props.picture.code) } }
    const answer = api.GET('/api/v1/staff/sheets/{code}', { params })
    pictured.value = (await answer).response.status === 404 ? undefined : (await want(answer)).lines
  }
  if (props.checker) {
    found.lines = found.lines.filter((line) => line.motion_id === props.motionId)
    if (!found.lines[0]) throw new Refusal(409, 'other_motion', '这张票不属于这次表决。')
    await props.checker.open(found.lines[0])
  }
  if (typed !== code.value) return true // outdated
  offered.value = undefined
  entries.value = found.lines.map(newMarks)
  sheet.value = found
  await begin(proposeSheet())
  picked = undefined
})
async function findCode() {
  if (isWholeCode(code.value) && (await find.run())) await findCode()
}
function openDoor(voterId?: string) {
  return keys.holdDuring(async () => {
    await find.run(voterId)
    const isTwice = again.value && !props.checker // keys that were typed ahead must not answer the question
    if (isDoor.value && (!sheet.value || isTwice)) keys.halt()
  })
}
watch(code, () => {
  sheet.value = undefined
  offered.value = undefined
  find.refused.value = undefined
  void findCode()
})

/** After a choice the next question has the focus; after the last one Enter saves. */
function choose(i: number, choice: Entry['choice']) {
  entries.value[i] = { ...entries.value[i]!, choice, invalid_reason: undefined }
  if (choice !== 'invalid') choiceLists.value[i + 1]?.focus()
}
const isRead = (marks: Marks) => isComplete(marks) || (!!props.checker && marks.choice === 'invalid')
const isAsking = computed(() => asksWhich.value && !which.value)
const complete = computed(() => !!sheet.value && !isAsking.value && !!signer.value && entries.value.length > 0 && entries.value.every(isRead))
watch(entries, () => emit('marked'), { deep: true })

const check = useAction(async () => props.checker!.compare(home.value!, entries.value[0]!))

const save = useAction(async () => {
  const { code: printed, lines } = sheet.value!
  const picture = otherPaper.value ? undefined : props.picture
  const isOfNonOwner = signer.value === 'tenant' || signer.value === 'family'
  const besideOthers = which.value === 'another' || (isOfNonOwner && home.value!.participation !== 'none')
  const keepsAgent = corrected.value?.channel === 'proxy' && !agent.value.trim() && grantedUntil.value === corrected.value.proxy_until
  const body = {
    channel: signer.value === 'proxy' ? ('proxy' as const) : ('paper' as const), signed_on: signedOn.value,
    ...(isOfNonOwner && { relation: signer.value as 'tenant' | 'family' }),
    ...(signer.value in representatives.value && { representation_id: signer.value }),
    ...(signer.value === 'proxy' && !keepsAgent && { proxy: { agent: agent.value.trim(), matter: home.value!.title, scope: '代为投票', until: grantedUntil.value } }),
    ...(props.receipts && receipt.value && !cameLate.value && { receipt_id: receipt.value }),
    ...(picture && { scan_file_ids: await storePicture(picture) }),
    ...(corrected.value ? { sheet: corrected.value.sheet, reason: reason.value.trim() || (props.isPoll ? '更正录入' : undefined) } : besideOthers && { another: true }),
  }
  const marks = lines.map((line, i) => entryOf(line, entries.value[i]!))
  const { motion_id: id, voter_id, properties, method } = lines.find((line) => line.motion_id === props.motionId) ?? lines[0]!
  const params = { path: { id, voter_id } }
  const { standing, warnings, ...waits } = printed
    ? (await want(api.POST('/api/v1/staff/sheets/{code}', { params: { path: { code: printed } }, body: { ...body, entries: marks.map((m, i) => ({ ...m, motion_id: lines[i]!.motion_id })) } }))).entries.find((e) => e.motion_id === id)!
    : method === 'assembly'
      ? await want(api.PUT('/api/v1/staff/assemblies/{id}/ballots/{voter_id}', { params, body: { ...body, answers: marks[0]!.marks ?? [], invalid_reason: marks[0]!.invalid_reason } }))
      : await want(api.PUT('/api/v1/staff/motions/{id}/ballots/{voter_id}', { params, body: { ...body, ...marks[0]! } }))
  const notes = warnings?.map((w) => w.message) ?? []
  if (home.value?.answer_waits) notes.push('这户还有手机作答没有核对，请到“手机作答”里处理')
  emit('entered', { voterId: voter_id, label: properties[0]?.label ?? '', standing, waits, warnings: notes }, picture)
  await clear()
})

function submit() {
  if (sheet.value && complete.value) void keys.holdDuring(props.checker ? checkPaper : savePaper)
  else if (sheet.value && isDoor.value) keys.halt()
  else if (isDoor.value) void openDoor()
  else if (!sheet.value && code.value.trim()) void find.run()
}
async function savePaper() {
  await save.run()
  const lacksReason = save.refused.value?.code === 'reason_required'
  if (lacksReason && corrected.value) reasonField.value?.focus()
  else if (lacksReason || save.refused.value?.code === 'owner_has_answered') await askAfterColleague()
  else if (save.refused.value && isDoor.value) keys.halt()
  else if (save.refused.value || props.picture) keys.discard() // nobody has read the next picture yet
}

/** A colleague has typed this door, or the owner has answered, since it was opened. */
async function askAfterColleague() {
  keys.halt()
  await find.run(sheet.value!.code ? undefined : home.value!.voter_id)
}

async function checkPaper() {
  const hadDoor = isDoor.value
  const isSame = await check.run()
  if (!isSame && hadDoor) keys.halt()
  else if (sheet.value) keys.discard() // nobody has read the next picture yet
}

const MOST_CHOICE_KEYS = 3 // a choice followed by a room's number has more
let choiceKeys = 0
watch(entries, () => (choiceKeys = 0))

/** A character that answers nothing, or a run of choices, belongs to the next door: this paper's Enter was missed. */
function haltOnStrayKey(event: KeyboardEvent) {
  if (!isDoor.value || event.ctrlKey || event.metaKey || event.key.length > 1) return
  const role = (event.target as HTMLElement).getAttribute('role')
  if (role === 'radiogroup') choiceKeys++
  else if (role !== 'group') return
  if (event.defaultPrevented && choiceKeys <= MOST_CHOICE_KEYS) return
  entries.value = sheet.value!.lines.map(newMarks) // that door's first digits have changed them
  choiceLists.value[0]?.focus()
  keys.halt()
}

/** Page Down goes on, but never from a paper that is begun. Keys that were typed ahead are not for this vote. */
function leave(event: KeyboardEvent) {
  if (!props.goOn || event.isComposing) return
  event.preventDefault()
  if (code.value || sheet.value) return keys.halt()
  void keys.holdDuring(async () => {
    await props.goOn!()
    keys.discard()
  })
}

/** Makes room for the next paper, with the code of its picture. */
async function clear() {
  await reset()
  picked = undefined
  codeField.value?.focus()
  code.value = props.picture?.code ?? ''
}
async function reset() {
  save.refused.value = undefined
  check.refused.value = undefined
  code.value = reason.value = agent.value = ''
  signer.value = 'paper'
  which.value = ownDay.value = undefined
  showsSigning.value = !props.plain
  entries.value = []
  sheet.value = undefined
  await nextTick() // the next picture is there, and the code's watcher has run
}
async function openVoter(voterId: string) {
  await reset()
  await find.run(voterId)
}
async function correct(voterId: string, number: number | 'pending' = 'pending') {
  picked = number
  await openVoter(voterId)
}
defineExpose({ clear, openVoter, correct, holdDuring: keys.holdDuring })
onMounted(() => {
  codeField.value?.focus()
  code.value = props.picture?.code ?? ''
})
</script>

<template>
  <form ref="root" :class="plain ? 'plain' : 'card'" @submit.prevent="submit" @input="keys.resume" @keydown.page-down="leave" @keydown.esc="plain && $emit('aside')">
    <div class="whose">
      <label>{{ plain ? '门牌' : motionId ? '门牌或纸上的编号' : '纸上的编号' }}
        <input
          ref="codeField" v-model="code" class="code" autocomplete="off" spellcheck="false" maxlength="64"
          @keydown.enter.prevent="$event.isComposing || submit()" @keydown.down.prevent="offers?.moveFocus(1)"
        />
      </label>
      <p v-if="home" class="home">
        <b>{{ home.properties.map((p) => p.label).join('、') }}</b><br />
        <span :class="again && !checker ? 'amber' : 'soft'">{{ [home.owners_masked, !home.poll && homeArea(home.area_m2), !checker && describeHome(home)].filter(Boolean).join(' · ') }}</span>
        <slot v-if="retractable" name="correction" :voter-id="home.voter_id" :sheet="retractable" :label="home.properties[0]!.label" />
      </p>
      <p v-else-if="plain" class="home onward"><span class="soft">如 1-2-301，或扫票上的码</span><span><slot name="idle" /></span></p>
      <p v-else-if="motionId" class="home hint">如 1-1-102，回车；按数字选择，再回车保存。</p>
    </div>
    <DoorChoices v-if="offered" ref="offers" :found="offered" @choose="openDoor" />
    <p v-if="find.refused.value" class="late" role="alert">
      {{ find.refused.value.status === 404 ? `没有这个编号，请对照纸面重新输入，或者${motionId ? '改输门牌' : '按门牌查找'}。` : find.refused.value.message }}
    </p>
    <template v-if="sheet && home">
      <p v-if="motionId && !sheet.lines.some((line) => line.motion_id === motionId)" class="told">这张票属于另一事项：{{ home.title }}</p>
      <p v-if="home.answer_waits" class="told" role="status">{{ ANSWER_WAITS }}</p>
      <p v-if="home.sold" class="told" role="status">这户已过户或产权人有变动。本次仍由名册上的业主投票，新业主签的票和委托书不能计入，请核对是谁签的名。</p>
      <p v-if="home.owner_died || home.death_in_note" class="told" role="status">{{ home.owner_died ? '这户有产权人已故' : '这户的备注提到去世，尚未登记' }}，请核对是谁签的名。</p>
      <p v-if="home.representatives && !corrected && !isAsking" class="told" role="status">这户登记了{{ Object.values(representatives).join('、') }}，请在下面选是谁签的名。</p>
      <p v-if="otherPaper" class="told">{{ sheet.code ? '编号' : '门牌' }}与照片上的不同，照片不会附上。</p>
      <SheetQuestion v-if="asksWhich" ref="question" :sheets="typedSheets" :chosen="which" @choose="begin" />
      <div v-if="!isAsking" class="asked" data-band="question:0" @keydown="haltOnStrayKey">
        <fieldset v-for="(line, i) in sheet.lines" :key="line.motion_id">
          <legend v-if="sheet.lines!.length > 1">{{ line.title }}</legend>
          <legend v-else-if="plain">{{ paperWords }}</legend>
          <QuestionMarks v-if="entries[i]?.ticks.length" ref="choiceLists" v-model="entries[i]" :questions="questionsOn(line)" @enter="submit" />
          <template v-else>
            <ChoiceKeys ref="choiceLists" :model-value="entries[i]?.choice" :choices="CHOICES" :label="line.title" @keydown.enter.prevent="submit" @update:model-value="(c) => choose(i, c!)" />
            <ChoiceKeys v-if="entries[i]?.choice === 'invalid' && !checker" v-model="entries[i]!.invalid_reason" :choices="INVALID" label="无效原因" takes-focus @keydown.enter.prevent="submit" />
            <PaperAnswers v-if="entries[i] && entries[i].choice !== 'invalid'" v-model="entries[i]" :line="line" />
          </template>
        </fieldset>
      </div>
      <PaperSigner v-if="!showsSigning && !checker && !isAsking" v-model="signer" class="signed-by" :signers="signers" :signed-on="signedOn" @chosen="choiceLists[0]?.focus()" @more="showsSigning = true" />
      <div v-if="showsSigning && !isAsking" class="form">
        <DateField v-model="signedOn" label="签名日期" required />
        <label>签名人<select v-model="signer"><option v-for="(words, value) in signers" :key="value" :value="value">{{ words }}</option><option value="proxy">代理人</option></select></label>
        <template v-if="signer === 'proxy'">
          <label>代理人姓名<input v-model="agent" :required="!corrected?.agent_masked || grantedUntil !== corrected.proxy_until" :placeholder="corrected?.agent_masked && corrected.agent_masked + '（不改就空着）'" maxlength="100" /></label>
          <DateField v-model="grantedUntil" label="授权书的期限" required />
        </template>
        <label v-if="receipts?.length && !cameLate">对应的收票登记
          <select v-model="receipt"><option value="">未登记</option><option v-for="r in receipts" :key="r.id" :value="r.id">{{ describeReceipt(r) }}</option></select>
        </label>
      </div>
      <label v-if="asksReason" class="why">更正的原因<input ref="reasonField" v-model="reason" required maxlength="200" /></label>
    </template>
    <fieldset v-else-if="plain" class="asked">
      <legend>{{ paperWords }}</legend>
      <ChoiceKeys :choices="CHOICES" label="先输入门牌" disabled />
    </fieldset>
    <ActionNote class="refusal" :refused="save.refused.value ?? check.refused.value" />
    <button v-if="plain" v-show="!isAsking" class="go enter" :disabled="!complete || save.busy.value || check.busy.value">{{ checker ? '核对' : '录入' }} <span class="key-cap">回车</span></button>
    <p v-else class="ends">
      <button class="go" :disabled="!complete || save.busy.value">保存，下一张　回车</button>
      <button type="button" @click="$emit('aside')">跳过</button>
    </p>
    <p v-if="keys.isHalted.value" class="told" role="alert">
      {{ isAsking || (isAccepted && !checker) ? `这一户${isAccepted ? '已有手机作答' : '已经录入过'}，其后的按键未录入。` : `这张票尚未${checker ? '核对' : '保存'}，其后的按键未录入。核对后` }}按方向键继续，或按 Esc 跳过。
    </p>
  </form>
</template>

<style scoped>
.whose { display: flex; flex-wrap: wrap; align-items: flex-end; gap: 4px 14px; }
.whose label { width: 190px; }
.code { margin-top: 0; font-size: 16px; padding: 3px 10px; text-transform: uppercase; }
.home { flex: 1 1 220px; }
.home b { font-size: 16px; }
fieldset { border: 0; margin: 0; padding: 0; min-width: 0; }
.told { margin-top: 8px; }
legend { padding: 10px 0 0; font-weight: 600; }
.form { grid-template-columns: repeat(auto-fit, minmax(140px, 1fr)); gap: 4px 10px; margin-top: 4px; }
.ends { margin-top: 8px; }
.ends .go { flex: 1; }

/* On a vote's page the choices stand in a row, with the button beside them. */
.plain { display: flex; flex-wrap: wrap; align-items: flex-start; gap: 0 12px; }
.plain > * { flex: 0 0 100%; }
.plain > .asked { flex: 1 1 400px; }
.plain > .enter { flex: none; height: 44px; margin-top: 34px; font-size: 15px; }
.plain > .form, .plain > .signed-by, .plain > .why, .plain > .refusal, .plain > .asked ~ .told { order: 1; }
.plain > .why { margin-top: 8px; }
.plain .code { height: 44px; margin-top: 3px; font-size: 19px; font-weight: 600; }
.plain .onward { display: flex; flex-wrap: wrap; justify-content: space-between; padding-bottom: 10px; }
.plain .onward :deep(.key-cap) { margin-left: 6px; }
.plain .home :deep(.link) { margin-left: 12px; font-size: 13px; }
.plain legend { height: 34px; padding-top: 11px; color: var(--ink-2); font-size: 13px; font-weight: 400; }
.plain .keys { grid-template-columns: repeat(auto-fit, minmax(100px, 1fr)); gap: 8px; margin-top: 0; }
.plain .keys + .keys { grid-template-columns: repeat(auto-fit, minmax(220px, 1fr)); margin-top: 10px; }
.plain .keys :deep(button) { height: 44px; }
.plain .keys :deep(button:disabled) { border-color: var(--line); background: none; }

/* Beside a scan only the questions scroll. */
.desk .plain { flex-flow: column nowrap; align-items: stretch; min-height: 100px; }
.desk .plain > * { flex: none; }
.desk .plain > .whose { padding-bottom: 6px; }
.desk .plain > .asked { flex: 0 1 auto; }
.desk .plain > .enter { order: 2; margin-top: 8px; }
</style>
