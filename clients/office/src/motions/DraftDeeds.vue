<script setup lang="ts">
import { computed, nextTick, ref } from 'vue'
import { useRouter } from 'vue-router'
import { api, want } from '../api/client'
import { Refusal } from '../api/refusal'
import DeadlineQuestion from '../parts/DeadlineQuestion.vue'
import DeedDialog from '../parts/DeedDialog.vue'
import MenuButton from '../parts/MenuButton.vue'
import { describeUnverifiable } from '../registry/unverifiable'
import { homeArea, count, fullDayAndTime, startWords } from '../words'
import type { Draft, Preflight } from './draft'
import FrozenWording from './FrozenWording.vue'
import StaleShares from './StaleShares.vue'

// The buttons of a draft's head, with the confirmations before it is published or deleted.
const props = defineProps<{
  id: string
  draft: Pick<Draft, 'title' | 'opens_at' | 'closes_at'> & { kind?: string }
  preflight?: Preflight
  maySave: boolean
  isUnsaved: boolean // something is changed, or on its way to the server
  save: () => Promise<unknown>
  recheck: () => Promise<void>
}>()
const emit = defineEmits<{ discarding: []; checkRoll: []; closeAt: [instant: string] }>()
const asks = ref('')
const router = useRouter()
const REPEATED = [
  'remark_death',
  'remark_sale',
  'reach_short',
  'notice_short',
  'roll_check_running',
  'no_second_checker',
  'glyph_missing',
  'id_number',
  'committee_size',
  'text_missing',
  'majority_too_low',
  'lift_outdated',
]

const isSettled = computed(() => !!props.id && !props.isUnsaved)
const isUntouched = computed(() => !props.id && props.maySave && !props.isUnsaved)
const isReady = computed(
  () => isSettled.value && props.preflight?.missing.length === 0 && !props.preflight.questions.length,
)

const otherDeadline = computed(() => props.preflight?.warnings.find((w) => w.code === 'deadline_differs')?.message)
const textClose = computed(() => props.preflight?.text_deadline)
const mayFollowText = computed(
  () => Date.parse(textClose.value!.closes_at) > Math.max(Date.now(), Date.parse(props.draft.opens_at)),
)

async function followText(): Promise<void> {
  asks.value = ''
  emit('closeAt', textClose.value!.closes_at)
  await nextTick()
  await props.save()
  await nextTick()
  await ask('publish')
}

/** Opens a confirmation; a form that nobody has changed is stored first. */
async function ask(what: 'publish' | 'check'): Promise<void> {
  if (!props.id) await props.save().then(() => nextTick())
  if (what === 'check' && isSettled.value) emit('checkRoll')
  if (what === 'publish' && isReady.value) asks.value = otherDeadline.value ? 'deadline' : what
}

// The digest of the differences with which the clerk keeps a lift plan. Any other difference is asked about anew.
const keptShares = ref<string>()
const undecidedShares = computed(() => {
  const stale = props.preflight?.stale_shares
  return stale?.digest === keptShares.value ? undefined : stale
})

async function publish() {
  const params = { path: { id: props.id }, query: { keep_shares: keptShares.value } }
  try {
    await want(api.POST('/api/v1/staff/motions/{id}/publish', { params }))
  } catch (error) {
    if (error instanceof Refusal && error.code === 'lift_shares_stale') await props.recheck()
    throw error
  }
  await router.push('/motions/' + props.id)
}

async function discard() {
  emit('discarding') // else it would be stored once more while one leaves
  await want(api.DELETE('/api/v1/staff/motions/{id}', { params: { path: { id: props.id } } }))
  await router.push('/motions')
}
</script>

<template>
  <button :disabled="!maySave" @click="save()">保存草稿</button>
  <MenuButton words="更多">
    <button :disabled="!isSettled && !isUntouched" @click="ask('check')">请业主核对名册</button>
    <button v-if="id" @click="asks = 'discard'">删除草稿</button>
  </MenuButton>
  <button class="go" :disabled="!isReady && !isUntouched" @click="ask('publish')">发布</button>
  <DeadlineQuestion
    v-if="asks === 'deadline' && textClose"
    :message="otherDeadline!"
    :quote="textClose.quote"
    :proposal="mayFollowText ? `${fullDayAndTime(textClose.closes_at)} 截止` : undefined"
    @follow="followText"
    @ignore="asks = 'publish'"
    @close="asks = ''"
  />
  <StaleShares
    v-if="asks === 'publish' && undecidedShares"
    :stale="undecidedShares"
    @keep="keptShares = undecidedShares.digest"
    @close="asks = ''"
  />
  <DeedDialog
    v-else-if="asks === 'publish'"
    :title="draft.kind === 'willingness' ? '发布这次意愿征询？' : '发布这次表决？'"
    deed="发布"
    stay="返回检查"
    :run="publish"
    @close="asks = ''"
  >
    <p>
      {{ draft.title }}，{{ count(preflight!.roll.heads) }} 户，{{ homeArea(preflight!.roll.area_m2) }}。
      发布后不能修改内容和名册，已绑定的业主可在手机首页看到，其他业主须另行通知。
    </p>
    <p>
      <b>{{ startWords(draft.opens_at) }}</b>，{{ fullDayAndTime(draft.closes_at) }} 截止。截止前收到的，请在
      {{ fullDayAndTime(preflight!.proposed_count_until) }} 前录完。
    </p>
    <FrozenWording :id="id" />
    <p v-for="w in preflight!.warnings.filter((w) => REPEATED.includes(w.code))" :key="w.message" class="told">
      {{ w.message }}
    </p>
    <p v-if="preflight!.unverifiable_homes" class="told">{{ describeUnverifiable(preflight!.unverifiable_homes) }}</p>
  </DeedDialog>
  <DeedDialog
    v-if="asks === 'discard'"
    title="删除这份草稿？"
    deed="删除"
    stay="保留"
    :run="discard"
    @close="asks = ''"
  >
    <p>{{ draft.title }}。草稿尚未发布，删除后不能恢复。</p>
  </DeedDialog>
</template>
