<script setup lang="ts">
import { computed, nextTick, onMounted, ref, watch } from 'vue'
import { useAction } from '../api/action'
import { Refusal } from '../api/refusal'
import KeptNote from '../drafts/KeptNote.vue'
import { useTypeAhead } from '../papers/useTypeAhead'
import ActionNote from '../parts/ActionNote.vue'
import AnswerFields from './AnswerFields.vue'
import AuthorField from './AuthorField.vue'
import KeyedForm from './KeyedForm.vue'
import ShortFields from './ShortFields.vue'
import {
  describeAnswered,
  isShortForm,
  isWide,
  mayEnterAt,
  mayTakeBackAt,
  nameDoor,
  searchDoors,
  takesLatePapers,
} from './survey'
import type { Door, Survey } from './survey'
import { usePaper } from './usePaper'

// One paper after another: the door, Enter, a digit for each question, Enter. The slot stands beside an empty door.
const props = defineProps<{ survey: Survey; readsAnswers: boolean; goOn: () => Promise<void> }>()
const emit = defineEmits<{ entered: [door: Door]; refused: []; shown: [homeId?: string]; takeBack: [door: Door] }>()
const root = ref<HTMLElement>()
const field = ref<HTMLInputElement>()
const keys = useTypeAhead(root, field, ['Enter', 'PageDown'])
const paper = usePaper(props.survey.id, () => props.survey)
const { chosen, answers, consents, relation, kept } = paper
const typed = ref(chosen.value?.label ?? '')
const found = ref<Awaited<ReturnType<typeof searchDoors>>>()
const isCorrecting = ref(false)

const isShort = isShortForm(props.survey.questions)

/** The door that the keys are for. One that has an answer, also a waiting one, waits for 改. */
const openDoor = computed((): Door | undefined => {
  if (!chosen.value || !mayEnterAt(props.survey, chosen.value)) return undefined
  const isFree = !chosen.value.answered && !chosen.value.waiting
  return isFree || isCorrecting.value ? chosen.value : undefined
})
watch(chosen, (door) => emit('shown', door?.property_id))

const action = useAction((deed: () => Promise<void>) => deed())

/** Holds the keys during a request. If it leaves no place for them, the next paper's keys must not run on. */
const run = (deed: () => Promise<void>): Promise<void> =>
  keys.holdDuring(async () => {
    await action.run(deed)
    const lacksDoor = !!typed.value && !openDoor.value
    if (action.refused.value || lacksDoor) keys.halt()
  })

/** Lets go of the door. Typed answers stay for the right one, unless this one has an answer. */
function leaveDoor(): void {
  if (chosen.value?.answered) paper.clear()
  chosen.value = undefined
  found.value = undefined
  isCorrecting.value = false
  action.refused.value = undefined
}

function clear(): void {
  leaveDoor()
  paper.clear()
  typed.value = ''
  field.value?.focus()
}

function pick(door: Door): void {
  leaveDoor()
  chosen.value = door
  typed.value = door.label
}

async function findDoor(): Promise<void> {
  if (!typed.value.trim()) return
  leaveDoor()
  const list = await searchDoors(props.survey.id, typed.value)
  if (list.items[0]?.certain) chosen.value = list.items[0]
  else found.value = list
}

async function correct(door: Door): Promise<void> {
  const isAnotherBegun = openDoor.value && openDoor.value.property_id !== door.property_id && paper.listGiven().length
  if (isAnotherBegun) throw new Refusal(409, '', '这一份还没有录入。请先录入，或点“清空”。')
  paper.clear()
  pick(door)
  if (props.readsAnswers && door.channel === 'door') await paper.loadEarlier(door)
  // After the result only an owner's paper replaces an answer.
  relation.value = (takesLatePapers(props.survey) ? '' : (door.relation ?? '')) as typeof relation.value
  isCorrecting.value = true
}

async function save(): Promise<void> {
  paper.checkTyped()
  try {
    emit('entered', await paper.save(openDoor.value!, 'answered'))
  } catch (error) {
    emit('refused') // the survey may have closed
    throw error
  }
  clear()
}

function pressAtDoor(event: KeyboardEvent): void {
  if (event.isComposing || !['Enter', 'PageDown'].includes(event.key)) return
  event.preventDefault()
  if (event.key === 'Enter') void run(findDoor)
  else if (!typed.value) void run(() => props.goOn().finally(keys.discard))
}

// A form that is disabled drops the focus.
watch(openDoor, (door) => door || nextTick(() => field.value?.focus()))
onMounted(() => openDoor.value || field.value!.focus())
defineExpose({ pick, clear, chosen, correct: (door: Door) => run(() => correct(door)) })
</script>

<template>
  <div ref="root" @keydown.esc="$event.isComposing || clear()">
    <KeptNote :kept="kept" />
    <div class="door-line">
      <label>
        <span>门牌</span>
        <input
          ref="field"
          v-model="typed"
          maxlength="64"
          autocomplete="off"
          :placeholder="isWide(survey) ? '小区名 1-1-101' : '如 1-1-101'"
          @input="leaveDoor"
          @keydown="pressAtDoor"
        />
      </label>
      <p v-if="chosen" role="status">
        <b>{{ nameDoor(survey, chosen) }}</b><br />
        <span :class="chosen.answered || chosen.waiting ? 'amber' : 'soft'">{{
          isCorrecting && openDoor?.answered ? '将替换原来的回答' : describeAnswered(survey, chosen)
        }}</span>
        <template v-if="!openDoor">
          <button v-if="mayEnterAt(survey, chosen)" class="link" @click="run(() => correct(chosen!))">
            {{ chosen.answered ? '改' : '仍要录入' }}
          </button>
          <button v-if="mayTakeBackAt(survey, chosen)" class="link" @click="emit('takeBack', chosen)">撤回</button>
          <small v-if="chosen.own_acceptance" class="soft">（您计入的，要撤回须由同事办理）</small>
        </template>
        <button class="link" @click="clear">清空</button>
      </p>
      <p v-else-if="found" role="status">
        <span class="amber">{{ found.total ? '是哪一户？' : '您能录入的范围内没有这个门牌。' }}</span>
        <button v-for="door in found.items" :key="door.property_id" class="link" @click="pick(door)">
          {{ nameDoor(survey, door) }}
        </button>
        <span v-if="found.total > found.items.length" class="soft"> 等 {{ found.total }} 户，请写全门牌。</span>
      </p>
      <p v-else-if="!typed"><slot /></p>
    </div>
    <KeyedForm
      v-if="isShort || openDoor"
      :key="kept.turn"
      brief
      :paper="openDoor?.property_id ?? ''"
      :busy="action.busy.value"
      @slip="keys.halt"
      @submit.prevent="run(save)"
    >
      <fieldset :disabled="!openDoor">
        <ShortFields v-if="isShort" :model-value="answers" :questions="survey.questions">
          <div class="last-line">
            <AuthorField v-model="relation" :is-read-by-door="survey.by_door" />
            <button class="go">录入</button>
          </div>
        </ShortFields>
        <template v-else>
          <p class="soft keys">多选题选完按回车；↑ 上一题，退格键清除，Ctrl+回车 直接录入。</p>
          <AnswerFields v-model:consents="consents" :model-value="answers" :questions="survey.questions" />
          <div class="last-line">
            <AuthorField v-model="relation" :is-read-by-door="survey.by_door" />
            <button class="go">录入</button>
          </div>
        </template>
      </fieldset>
    </KeyedForm>
    <ActionNote :refused="action.refused.value" />
    <p v-if="keys.isHalted.value" class="hint late" role="alert">
      后面按的键没有录入。按退格键或方向键改正，按 Esc 清空。
    </p>
  </div>
</template>

<style scoped>
.door-line {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 4px 12px;
  min-height: 46px;
  margin: -4px 0 6px;
}
.door-line label {
  display: flex;
  align-items: center;
  color: var(--ink);
  font-size: 14px;
}
.door-line label span {
  width: 112px;
}
.door-line input {
  width: 176px;
  margin: 0;
  font-size: 18px;
  font-weight: 600;
}
.door-line p {
  flex: 1 1 180px;
}
.door-line .link {
  margin-left: 10px;
}
fieldset {
  min-width: 0;
  margin: 0;
  padding: 0;
  border: 0;
}
.last-line {
  display: flex;
  flex: 1 1 100%;
  flex-wrap: wrap;
  align-items: center;
  justify-content: flex-end;
  gap: 7px 12px;
}
.keys {
  margin-bottom: 10px;
}
.go {
  padding: 6px 32px;
}
</style>
