<script setup lang="ts">
import { computed, nextTick, onScopeDispose, reactive, ref, watch } from 'vue'
import { useRouter } from 'vue-router'
import { useQuery } from '../api/query'
import ActionNote from '../parts/ActionNote.vue'
import BigFigure from '../parts/BigFigure.vue'
import LineIcon from '../parts/LineIcon.vue'
import LatelyEntered from '../steps/LatelyEntered.vue'
import StepCard from '../steps/StepCard.vue'
import { errand } from '../way/errand'
import { count, dayAndTime } from '../words'
import {
  findNextSurvey,
  hasResult,
  isWide,
  mayEnterAt,
  mayTakeBackAt,
  nameDoor,
  takesLatePapers,
  takesPapers,
} from './survey'
import type { Door, Results, Survey } from './survey'
import SurveyPaper from './SurveyPaper.vue'
import TakeBackDialog from './TakeBackDialog.vue'

// Step 2: the papers are typed by door, and Page Down goes on to the next estate.
const props = defineProps<{
  survey: Survey
  results?: Results
  doors?: Door[]
  isOpened: boolean
  refresh: () => Promise<void>
}>()
const emit = defineEmits<{ open: []; shown: [homeId?: string] }>()
const PAUSE = 500 // milliseconds without a paper, after which the page is loaded again
const router = useRouter()
const form = ref<InstanceType<typeof SurveyPaper>>()
const takingBack = ref<Door>()
let timer = 0
onScopeDispose(() => clearTimeout(timer))

// What was typed here is listed at once, also where the page has no doors.
const papers = reactive(new Map<string, Door & { entered_at: string }>())
const listPaper = (door: Door) =>
  papers.set(door.property_id, { ...door, entered_at: door.answered_at ?? new Date().toISOString() })
function listDoors(doors: Door[] = []): void {
  for (const door of doors) {
    if (door.channel === 'door') listPaper(door)
    else if (door.channel) papers.delete(door.property_id)
  }
}
watch(() => props.doors, listDoors, { immediate: true })

const entered = computed(() => props.results && (props.results.channels?.door ?? 0))
const detail = computed((): string => {
  const { status, opens_at: opensAt } = props.survey
  if (status === 'scheduled') return dayAndTime(opensAt) + ' 开始后录入'
  if (props.survey.results_open && entered.value !== undefined && status === 'closed')
    return `已录入 ${count(entered.value)} 户。公开期间不能补录`
  if (!props.isOpened) return entered.value === undefined ? '' : `已录入 ${count(entered.value)} 户`
  return '照着问卷：输门牌，回车；每题按一个数字，空着的按回车；↓ 到填写人；最后回车。'
})

const first = props.survey
const leadsOn = computed(() => props.isOpened && !isWide(first))
const next = useQuery(async () => (leadsOn.value ? findNextSurvey(first) : null))

async function goOn(): Promise<void> {
  if (next.loading.value) await next.refresh()
  if (!next.data.value) return
  errand.value = null
  await router.push(`/surveys/${next.data.value.id}?do=enter_papers`)
}

function refreshSoon(): void {
  emit('open') // it stays open when the survey closes meanwhile
  clearTimeout(timer)
  timer = window.setTimeout(props.refresh, PAUSE)
}

function noteEntry(door: Door): void {
  listPaper(door)
  refreshSoon()
}

async function noteTakenBack({ property_id: homeId }: Door): Promise<void> {
  emit('open')
  await props.refresh()
  papers.delete(homeId)
  const shown = form.value?.chosen
  if (!shown || shown.property_id === homeId) form.value?.clear()
}

async function pick(door: Door): Promise<void> {
  emit('open')
  await nextTick()
  form.value?.pick(door)
}
defineExpose({ pick })
</script>

<template>
  <StepCard :number="2" title="录入问卷" :detail="detail" :is-done="hasResult(survey)" :is-opened="isOpened">
    <template #aside>
      <BigFigure v-if="isOpened && entered !== undefined" size="small" label="已录入" :value="entered" unit="户" />
      <button v-if="!isOpened && takesPapers(survey)" class="link" @click="emit('open')">
        {{ takesLatePapers(survey) ? '补录' : '去录入' }}
      </button>
    </template>
    <SurveyPaper
      ref="form"
      :survey="survey"
      :reads-answers="!!results"
      :go-on="goOn"
      @entered="noteEntry"
      @refused="refreshSoon"
      @shown="emit('shown', $event)"
      @take-back="takingBack = $event"
    >
      <template v-if="next.data.value">
        <button class="link" @click="goOn">下一个小区：{{ next.data.value.audience.label }}</button>
        <span class="key-cap next">PgDn</span>
      </template>
    </SurveyPaper>
    <ActionNote v-if="next.failed.value" :refused="next.failed.value" />
    <LatelyEntered v-slot="{ paper }" :papers="[...papers.values()].reverse()" :few="1">
      <td><LineIcon class="met-w" name="check" /> {{ nameDoor(survey, paper) }}</td>
      <td class="soft">{{ dayAndTime(paper.entered_at) }} {{ paper.late && !survey.counting ? '补录' : '' }}</td>
      <td class="n">
        <button
          v-if="mayEnterAt(survey, paper)"
          class="link"
          :aria-label="'改' + paper.label"
          @click="form!.correct(paper)"
        >
          改
        </button>
        <button
          v-if="mayTakeBackAt(survey, paper)"
          class="link next"
          :aria-label="'撤回' + paper.label"
          @click="takingBack = paper"
        >
          撤回
        </button>
      </td>
    </LatelyEntered>
    <template #foot>
      <TakeBackDialog
        v-if="takingBack"
        :survey="survey"
        :door="takingBack"
        @taken="noteTakenBack"
        @close="takingBack = undefined"
      />
    </template>
  </StepCard>
</template>

<style scoped>
.next {
  margin-left: 12px;
}
</style>
