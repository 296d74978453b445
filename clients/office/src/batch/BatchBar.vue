<script setup lang="ts">
import { computed, shallowRef } from 'vue'
import type { BoardItem } from '../board/board'
import SatisfactionPapers from '../board/SatisfactionPapers.vue'
import type { IconName } from '../parts/icons'
import LineIcon from '../parts/LineIcon.vue'
import MenuButton from '../parts/MenuButton.vue'
import { mayEnterFinished } from '../projects/finished'
import { count } from '../words'
import BatchDialog from './BatchDialog.vue'
import FinishedBatch from './FinishedBatch.vue'
import { newResultsBatch } from './notices'
import PollBatch from './PollBatch.vue'
import { POLL_ACTIONS, type PollAction } from './polls'
import { listUnposted, postingBatch } from './posting'
import PrintBatch from './PrintBatch.vue'
import SurveyBatch from './SurveyBatch.vue'
import { awaitsSurvey, findRunningSurvey, isFinished, surveyResultsBatch } from './surveys'
import WillingnessBatch from './WillingnessBatch.vue'

// What can be done for the ticked estates at once. It stays in sight while the board scrolls.
const props = defineProps<{ estates: BoardItem[] }>()
const emit = defineEmits<{ clear: []; changed: [] }>()

type Action = PollAction | 'ask' | 'survey' | 'close_survey' | 'post' | 'post_results' | 'finished'

function appliesTo(action: Action, row: BoardItem): boolean {
  if (action === 'ask') return !row.poll && row.bar?.outcome !== 'passed' && row.stage !== 'vote'
  if (action === 'survey') return awaitsSurvey(row)
  if (action === 'close_survey') return !!row.survey?.can_close
  if (action === 'finished') return mayEnterFinished(row)
  if (action === 'post') return listUnposted(row).length > 0
  if (action === 'post_results') return !!row.result_unposted
  return !!row.poll?.actions.includes(action)
}
const select = (action: Action): BoardItem[] => props.estates.filter((row) => appliesTo(action, row))

const BUTTONS: { action: Action; words: string; icon: IconName }[] = [
  { action: 'ask', words: '发起意愿征询', icon: 'vote' },
  { action: 'survey', words: '发起满意度调查', icon: 'smile' },
  { action: 'post', words: '已张贴', icon: 'pin' },
  { action: 'resume', words: POLL_ACTIONS.resume.words, icon: 'circle-arrow-right' },
  { action: 'extend', words: POLL_ACTIONS.extend.words, icon: 'calendar-plus' },
  { action: 'close', words: POLL_ACTIONS.close.words, icon: 'flag' },
  { action: 'close_survey', words: '问卷出结果', icon: 'flag' },
  { action: 'post_results', words: '公示结果', icon: 'scroll-text' },
  { action: 'finished', words: '早已完工', icon: 'check' },
]

/** Reports whether an action has a button in the bar. 早已完工 has one for an estate that was asked its satisfaction. */
function isOffered(action: Action): boolean {
  if (action === 'finished') return select(action).some((row) => row.survey || row.satisfaction)
  return select(action).some((row) => action !== 'ask' || !isFinished(row))
}
const buttons = computed(() => BUTTONS.filter(({ action }) => isOffered(action)))

const isClosed = ({ poll }: BoardItem): boolean => poll?.status === 'counting' || poll?.status === 'closed'

/** The green button is that of the act which can wait least. Forms are typed before a result or an extension. */
const mostUrgent = computed((): Action | undefined => {
  const needsTyping = props.estates.some((row) => row.poll?.needs_typing)
  if (needsTyping) return (['resume', 'post_results', 'post'] as const).find(isOffered)
  if (select('extend').some((row) => isClosed(row) && row.poll!.lacking_heads)) return 'extend'
  return (['resume', 'close', 'close_survey', 'post_results', 'post', 'finished', 'survey', 'ask'] as const).find(
    isOffered,
  )
})

const polls = computed((): BoardItem[] => props.estates.filter((row) => row.poll))
const summary = computed((): string => {
  const states = {
    已截止: polls.value.filter(isClosed).length,
    还不能出结果: polls.value.filter((row) => row.poll!.open_matters).length,
    进行中: polls.value.filter(({ poll }) => poll!.status === 'open').length,
    未开始: polls.value.filter(({ poll }) => poll!.status === 'scheduled').length,
  }
  const parts = Object.entries(states).flatMap(([words, n]) => (n ? `${n} 个${words}` : []))
  return parts.join('，') || `房屋 ${count(props.estates.reduce((sum, row) => sum + row.homes, 0))} 户`
})
const hasForms = computed((): boolean => props.estates.some((row) => row.building_bars || (row.poll && !isClosed(row))))

// A dialog keeps the estates with which it was opened.
const asked = shallowRef<{ action: Action; estates: BoardItem[] }>()
const results = newResultsBatch()

/** A survey's list has every ticked estate, and says why one is left out. */
function open(action: Action): void {
  asked.value = { action, estates: action === 'survey' ? props.estates : select(action) }
}

function close(): void {
  asked.value = undefined
  emit('changed')
}
</script>

<template>
  <section class="card batch-bar" aria-label="批量办理">
    <b>已选 {{ estates.length }} 个小区</b>
    <span class="soft">{{ summary }}</span>
    <button class="link" @click="$emit('clear')">取消选择</button>
    <button
      v-for="{ action, words, icon } in buttons"
      :key="action"
      :class="{ go: action === mostUrgent }"
      @click="open(action)"
    >
      <LineIcon :name="icon" /> {{ words }} <span class="number">{{ select(action).length }}</span>
    </button>
    <MenuButton words="打印">
      <PrintBatch paper="notices" :estates="estates" />
      <PrintBatch v-if="hasForms" paper="forms" :estates="estates" />
      <PrintBatch v-if="estates.some(findRunningSurvey)" paper="questionnaires" :estates="estates" />
      <PrintBatch v-if="polls.length < estates.length" paper="ballots" :estates="estates" @closed="close" />
      <PrintBatch v-if="polls.length < estates.length" paper="results" :estates="estates" />
      <PrintBatch paper="posters" :estates="estates" />
      <SatisfactionPapers
        v-if="estates.some((row) => row.satisfaction || (row.survey?.status === 'closed' && !row.survey.counting))"
        :estates="estates"
      />
    </MenuButton>
    <MenuButton words="更多">
      <button @click="$router.push('/notices/batch?estates=' + estates.map((row) => row.estate_id))">
        <LineIcon name="megaphone" /> 发通知
      </button>
      <button v-if="!isOffered('survey')" @click="open('survey')"><LineIcon name="smile" /> 发起满意度调查</button>
      <button v-if="!isOffered('finished') && select('finished').length" @click="open('finished')">
        <LineIcon name="check" /> 早已完工
      </button>
      <button v-if="select('withdraw').length" class="bad" @click="open('withdraw')">
        <LineIcon name="undo-2" /> 撤回 <span class="number">{{ select('withdraw').length }}</span>
      </button>
    </MenuButton>
  </section>
  <template v-if="asked">
    <WillingnessBatch v-if="asked.action === 'ask'" :estates="asked.estates" @close="close" />
    <SurveyBatch v-else-if="asked.action === 'survey'" :estates="asked.estates" @close="close" />
    <BatchDialog
      v-else-if="asked.action === 'close_survey'"
      title="纸质问卷都录完了吗？"
      deed="出结果"
      hint="还没录完的小区，请去掉勾选。"
      done-hint=""
      :estates="asked.estates"
      :batch="surveyResultsBatch"
      @close="close"
    />
    <FinishedBatch v-else-if="asked.action === 'finished'" :estates="asked.estates" @close="close" />
    <BatchDialog
      v-else-if="asked.action === 'post'"
      title="已张贴"
      deed="登记"
      at-once
      :estates="asked.estates"
      :batch="postingBatch"
      @close="close"
    />
    <BatchDialog
      v-else-if="asked.action === 'post_results'"
      title="公示结果"
      deed="公示"
      :estates="asked.estates"
      :batch="results"
      @close="close"
    >
      <template #after="{ done }"><PrintBatch paper="posters" words="结果公示" :estates="done" /></template>
    </BatchDialog>
    <PollBatch v-else :action="asked.action" :estates="asked.estates" @close="close" />
  </template>
</template>

<style scoped>
.batch-bar {
  position: sticky;
  bottom: 14px;
  z-index: 10;
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 8px 10px;
  margin-top: 14px;
  padding: 10px 14px 10px 20px;
  border-color: var(--brand);
  box-shadow: 0 4px 18px rgba(28, 38, 48, 0.16);
}
b {
  font-size: 16px;
}
.link {
  margin-right: auto;
}
.number {
  margin-left: 2px;
  padding: 0 6px;
  border-radius: 9px;
  background: #e7ebec;
  font-size: 12px;
  font-weight: 400;
}
.go .number {
  background: var(--brand-deep);
}
.batch-bar :deep(.entries) {
  top: auto;
  bottom: calc(100% + 4px);
}
</style>
