<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRouter } from 'vue-router'
import { useAction } from '../api/action'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import { Refusal } from '../api/refusal'
import KeptNote from '../drafts/KeptNote.vue'
import { useTypeAhead } from '../papers/useTypeAhead'
import ActionNote from '../parts/ActionNote.vue'
import BigFigure from '../parts/BigFigure.vue'
import DeedButton from '../parts/DeedButton.vue'
import LineIcon from '../parts/LineIcon.vue'
import PageTurner from '../parts/PageTurner.vue'
import StepCard from '../steps/StepCard.vue'
import { count, dayAndTime } from '../words'
import AnswerFields from './AnswerFields.vue'
import KeyedForm from './KeyedForm.vue'
import ShortFields from './ShortFields.vue'
import { findNextSurvey, hasResult, isShortForm, isWide, takesPapers, type Results, type Survey } from './survey'
import { usePaper } from './usePaper'

// Step 2 of an anonymous survey: one paper after another, without a door.
const props = defineProps<{ survey: Survey; results?: Results; isOpened: boolean; refresh: () => Promise<void> }>()
const emit = defineEmits<{ open: [] }>()
const SHOWN = 3
const router = useRouter()
const { id } = props.survey
const isShort = isShortForm(props.survey.questions)
const root = ref<HTMLElement>()
const keys = useTypeAhead(root, ref(), ['Enter', 'PageDown'])
const paper = usePaper(id, () => props.survey)
const { answers, consents, kept } = paper
const turn = ref(1) // changes with each new paper

const page = ref(1)
const papers = useQuery(async () => {
  if (!takesPapers(props.survey)) return null
  const query = { page: page.value, page_size: SHOWN }
  return { ...(await want(api.GET('/api/v1/staff/surveys/{id}/papers', { params: { path: { id }, query } }))), query }
})
const entered = computed(() => props.results?.channels?.door ?? papers.data.value?.total)
const detail = computed((): string => {
  if (props.survey.status === 'scheduled') return dayAndTime(props.survey.opens_at) + ' 开始后录入'
  if (props.isOpened) return '匿名问卷不记门牌。每题按一个数字，空着的按回车；最后回车。'
  return entered.value === undefined ? '' : `已录入 ${count(entered.value)} 份`
})

function clear(): void {
  paper.clear()
  turn.value++
}

async function reload(): Promise<void> {
  emit('open')
  page.value = 1
  await Promise.all([papers.refresh(), props.refresh()])
}

const save = useAction(async () => {
  await paper.saveAnonymous()
  clear()
  void reload()
})

/** Holds the keys during the request. After a refusal, the next paper's keys must not run on. */
const submit = (): Promise<void> =>
  keys.holdDuring(async () => {
    await save.run()
    if (save.refused.value) keys.halt()
  })

async function takeBack(paperId: string): Promise<void> {
  const path = { id, paper_id: paperId }
  await want(api.DELETE('/api/v1/staff/surveys/{id}/papers/{paper_id}', { params: { path } }))
  await reload()
}

const goOn = useAction(async () => {
  if (paper.listGiven().length) throw new Refusal(409, '', '这一份还没有录入。请先录入，或按 Esc 清空。')
  const next = isWide(props.survey) ? null : await findNextSurvey(props.survey)
  if (next) await router.push(`/surveys/${next.id}?do=enter_papers`)
})
</script>

<template>
  <StepCard :number="2" title="录入问卷" :detail="detail" :is-done="hasResult(survey)" :is-opened="isOpened">
    <template #aside>
      <BigFigure v-if="isOpened && entered !== undefined" size="small" label="已录入" :value="entered" unit="份" />
      <button v-if="!isOpened && takesPapers(survey)" class="link" @click="emit('open')">去录入</button>
    </template>
    <div ref="root" @keydown.esc="$event.isComposing || clear()">
      <KeptNote :kept="kept" />
      <KeyedForm
        :key="kept.turn"
        brief
        :paper="String(turn)"
        :busy="save.busy.value"
        @slip="keys.halt"
        @turn="$event > 0 && goOn.run()"
        @submit.prevent="submit"
      >
        <ShortFields v-if="isShort" :model-value="answers" :questions="survey.questions">
          <button class="go">录入</button>
        </ShortFields>
        <template v-else>
          <p class="soft keys">多选题选完按回车；↑ 上一题，退格键清除，Ctrl+回车 直接录入。</p>
          <AnswerFields v-model:consents="consents" :model-value="answers" :questions="survey.questions" />
          <p class="ends"><button class="go">录入</button></p>
        </template>
      </KeyedForm>
      <ActionNote :refused="save.refused.value ?? goOn.refused.value ?? papers.failed.value" />
      <p v-if="keys.isHalted.value" class="hint late" role="alert">
        后面按的键没有录入。按退格键或方向键改正，按 Esc 清空。
      </p>
    </div>
    <div v-if="papers.data.value?.total" class="lately">
      <b>已录入的</b>
      <table class="t tight">
        <tbody>
          <tr v-for="(row, i) in papers.data.value.items" :key="row.id">
            <td>
              <LineIcon class="met-w" name="check" />
              第 {{ papers.data.value.total - (papers.data.value.query.page - 1) * SHOWN - i }} 份
            </td>
            <td class="soft">{{ dayAndTime(row.entered_at) }} {{ row.own ? '' : '同事录入' }}</td>
            <td class="n">
              <DeedButton class="link" words="撤回" title="撤回这份问卷？" :run="() => takeBack(row.id)">
                {{ dayAndTime(row.entered_at) }} 录入的这一份不再计入，也不能恢复。录错了的，撤回后请重新录入。
              </DeedButton>
            </td>
          </tr>
        </tbody>
      </table>
      <PageTurner
        v-if="papers.data.value.total > SHOWN"
        v-model="page"
        :total="papers.data.value.total"
        :size="SHOWN"
        unit="份"
      />
    </div>
  </StepCard>
</template>

<style scoped>
.keys {
  margin-bottom: 10px;
}
.go {
  padding: 8px 32px;
}
.lately {
  margin: 12px -20px -8px;
  padding: 8px 20px;
  border-top: 1px solid var(--line);
}
</style>
