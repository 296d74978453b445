<script setup lang="ts">
import { computed, ref } from 'vue'
import type { Line } from '../checklist/checklist'
import PostingStep from '../steps/PostingStep.vue'
import StepCard from '../steps/StepCard.vue'
import StepColumns from '../steps/StepColumns.vue'
import WaitingNote from '../waiting/WaitingNote.vue'
import { dayAndTime, fullDayAndTime } from '../words'
import AnonymousTyping from './AnonymousTyping.vue'
import {
  awaitsAnswers,
  awaitsClose,
  countUnlisted,
  hasResult,
  takesPapers,
  type Door,
  type Results,
  type Survey,
} from './survey'
import SurveyFigures from './SurveyFigures.vue'
import SurveyRemarks from './SurveyRemarks.vue'
import SurveyTurnout from './SurveyTurnout.vue'
import SurveyTyping from './SurveyTyping.vue'

// A survey is post, enter, read. One step is opened, and the third takes the whole width.
const props = defineProps<{
  survey: Survey
  results?: Results
  doors?: Door[]
  posting?: Line
  showsScores: boolean
  refresh: () => Promise<void>
}>()
const chosen = defineModel<number>({ required: true })
const typing = ref<InstanceType<typeof SurveyTyping>>()
const shownHome = ref<string>()

const opened = computed((): number => {
  const { survey, results, posting } = props
  const entry = takesPapers(survey) ? 2 : 0
  if (!results) return entry
  if (chosen.value === 2 && entry) return entry
  if (hasResult(survey)) return 3
  if (chosen.value === 3 && !survey.anonymous) return 3
  if (survey.counting) return entry
  const papers = survey.anonymous ? results.channels?.door : results.visits?.answered
  const isPostingNext = chosen.value === 1 || !papers
  return isPostingNext && !posting?.done ? 1 : entry
})

const ending = computed((): string => {
  const { survey, results } = props
  const close = fullDayAndTime(survey.closed_at ?? survey.closes_at) + ' 截止'
  if (survey.counting) {
    const next = results ? '录完后请点“出结果”' : '录完后由街道出结果'
    return `${next}。最迟${fullDayAndTime(survey.late_until!)} 自动出结果。`
  }
  if (opened.value === 2 && survey.late_until)
    return `${close}。公开结果前，可以补录到${dayAndTime(survey.late_until)}。`
  if (!results) return `${close}。答卷和统计请向街道了解。`
  if (awaitsClose(survey)) return `${close}。匿名问卷截止、纸质问卷录完以后才有结果。`
  return opened.value === 3 && !survey.anonymous ? close + '。问卷上没有写明按门牌查看，所以不列出各户。' : close
})
</script>

<template>
  <StepColumns>
    <div class="first-two" :class="{ behind: opened === 3 }">
      <PostingStep
        v-if="results"
        :subject="survey"
        :line="posting"
        :is-opened="opened === 1"
        @changed="refresh"
        @posted="refresh"
      />
      <AnonymousTyping
        v-if="survey.anonymous"
        :survey="survey"
        :results="results"
        :is-opened="opened === 2"
        :refresh="refresh"
        @open="chosen = 2"
      />
      <SurveyTyping
        v-else
        ref="typing"
        :survey="survey"
        :results="results"
        :doors="doors"
        :is-opened="opened === 2"
        :refresh="refresh"
        @open="chosen = 2"
        @shown="shownHome = $event"
      />
    </div>
    <WaitingNote
      v-if="opened === 3"
      :id="survey.id"
      of="survey"
      :waiting="countUnlisted(survey)"
      :blocks="awaitsAnswers(survey) ? '公开结果' : undefined"
    />
    <SurveyRemarks v-if="opened === 3 && survey.by_door" :survey="survey" />
    <StepCard v-else :number="3" title="看结果" :detail="ending">
      <template v-if="results && opened !== 3 && !awaitsClose(survey)" #aside>
        <button class="link" @click="((chosen = 3), refresh())">
          {{ hasResult(survey) ? '去看结果' : '看目前的结果' }}
        </button>
      </template>
    </StepCard>
    <SurveyFigures v-if="opened === 3" :survey="survey" :results="results!" :shows-scores="showsScores" />
    <template v-if="opened !== 3" #turnout>
      <SurveyTurnout
        :survey="survey"
        :results="results"
        :doors="doors"
        :home-id="shownHome"
        @pick="typing!.pick($event)"
      />
    </template>
  </StepColumns>
</template>

<style scoped>
.first-two {
  display: contents;
}
.first-two > .card {
  margin: 0;
}
.behind {
  display: flex;
  flex-wrap: wrap;
  gap: 12px;
}
.behind > .card {
  flex: 1 1 320px;
}
</style>
