<script setup lang="ts">
import { computed, nextTick, ref, watch } from 'vue'
import { useRoute } from 'vue-router'
import { useAction } from '../api/action'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import KeptNote from '../drafts/KeptNote.vue'
import { useEstateOf } from '../notices/audience'
import ActionNote from '../parts/ActionNote.vue'
import DoorSearch from '../parts/DoorSearch.vue'
import LoadState from '../parts/LoadState.vue'
import PageHead from '../parts/PageHead.vue'
import PageTurner from '../parts/PageTurner.vue'
import OwnerPhones from '../registry/OwnerPhones.vue'
import RevealPurpose from '../registry/RevealPurpose.vue'
import AnswerFields from './AnswerFields.vue'
import KeyedForm from './KeyedForm.vue'
import ResponseDialog from './ResponseDialog.vue'
import { describeAnswered, mayEnterAt, mayTakeBackAt, nameDoor, RELATIONS, VISITS, type Door } from './survey'
import TakeBackDialog from './TakeBackDialog.vue'
import { usePaper } from './usePaper'

// A survey's doors in walking order, for whoever rings or visits them and notes what came of it.
const props = defineProps<{ id: string }>()
const path = { id: props.id }
const SIZE = 50
const page = ref(1)
const showsAll = ref(false)
const viewed = ref<Door>()
const survey = useQuery(() => want(api.GET('/api/v1/staff/surveys/{id}', { params: { path } })))
const estateId = useEstateOf(() => survey.data.value?.audience)
const search = ref(String(useRoute().query.q ?? ''))
const searchField = ref<InstanceType<typeof DoorSearch>>()
const doors = useQuery(async () => {
  const q = search.value || undefined
  const query = { q, open: !showsAll.value && !q, page: page.value, page_size: SIZE }
  return { ...(await want(api.GET('/api/v1/staff/surveys/{id}/doors', { params: { path, query } }))), q }
})
const nameOf = (d: Door) => nameDoor(survey.data.value!, d)
const sayAnswered = (d: Door) => `${nameOf(d)} ${describeAnswered(survey.data.value!, d)}。`
const { chosen, answers, consents, relation, kept, save, clear } = usePaper(props.id, () => survey.data.value!)
const unanswered = computed(() => doors.data.value?.items.filter((d) => !d.answered) ?? [])
const nextId = ref<string>() // the door after the last paper's, so that doors without a paper stay behind
const door = computed(() => {
  if (chosen.value) return chosen.value
  if ((doors.data.value?.q ?? '') !== search.value) return undefined // the list is still that of another search
  if (search.value) return unanswered.value.find((d) => d.certain)
  return unanswered.value.find((d) => d.property_id === nextId.value) ?? unanswered.value[0]
})
const whyNoDoor = computed(() => {
  if (doors.loading.value) return '正在查找。'
  if (doors.failed.value) return doors.failed.value.message
  if (!search.value) return showsAll.value ? '本页住户均已作答。' : '全部录入完成。'
  const first = doors.data.value?.items[0]
  if (!first) return '这份问卷的范围内没有这个门牌。'
  return first.certain ? sayAnswered(first) + (mayTakeBack(first) ? '要撤回的，请点左侧的门牌。' : '') : '请在左侧选择是哪一户。'
})
function lookFor(typed: string) {
  search.value = typed
  page.value = 1
  if (typed) chosen.value = undefined
}
const doorBeside = (by: number) => unanswered.value[unanswered.value.findIndex((d) => d.property_id === door.value?.property_id) + by]

watch(answers, () => Object.values(answers).some((a) => a !== undefined) && (chosen.value = door.value)) // they stay with their door
const papersSaved = ref(0)
const nextButton = ref<HTMLButtonElement>()
watch(nextButton, (button) => button?.focus())

const store = useAction(async (visit: 'answered' | keyof typeof VISITS) => {
  await save(door.value!, visit)
  await turnToNext()
})

const mayTakeBack = (d: Door): boolean => mayTakeBackAt(survey.data.value!, d)
const takingBack = ref<{ door: Door; visit: keyof typeof VISITS }>()
function noteVisit(visit: keyof typeof VISITS): void {
  if (mayTakeBack(door.value!)) takingBack.value = { door: door.value!, visit }
  else void store.run(visit)
}

watch(() => door.value?.property_id, () => (store.refused.value = undefined))
async function turnToNext(): Promise<void> {
  nextId.value = doorBeside(1)?.property_id
  clear()
  await doors.refresh()
  papersSaved.value++
  if (!search.value) return
  await nextTick() // after the form has taken the focus
  const field = searchField.value?.$el as HTMLInputElement | undefined
  field?.focus()
  field?.select()
}
</script>

<template>
  <LoadState :data="survey.data.value" :failed="survey.failed.value" thing="这份问卷" @again="survey.refresh">
    <PageHead title="逐户走访" :estate-id="estateId">
      <template #crumb><RouterLink to="/surveys">问卷</RouterLink> / <RouterLink :to="'/surveys/' + id">{{ survey.data.value!.title }}</RouterLink></template>
      <DoorSearch ref="searchField" :model-value="search" @update:model-value="lookFor" />
      <button :aria-pressed="showsAll" @click="(showsAll = !showsAll), (page = 1)">{{ showsAll ? '只显示未作答' : '显示已作答' }}</button>
    </PageHead>
    <ResponseDialog v-if="viewed" :id="id" :door="{ ...viewed, label: nameOf(viewed) }" :questions="survey.data.value!.questions" @close="viewed = undefined" />
    <TakeBackDialog v-if="takingBack" :survey="survey.data.value!" v-bind="takingBack" @taken="turnToNext" @close="takingBack = undefined" />
    <KeptNote :kept="kept" />
    <div :key="kept.turn" class="beside">
      <section class="card flat">
        <LoadState :data="doors.data.value" :failed="doors.failed.value" @again="doors.refresh">
          <RevealPurpose :home-ids="unanswered.map((d) => d.property_id)" />
          <ul class="pick-list">
            <li v-for="d in doors.data.value!.items" :key="d.property_id" :class="{ on: d.property_id === door?.property_id }"><button class="link" :aria-pressed="d.property_id === door?.property_id" @click="chosen = d">{{ nameOf(d) }}</button> <small v-if="d.visit && d.visit !== 'answered'">{{ VISITS[d.visit] }}</small><button v-if="d.answered" class="link" :aria-label="'查看答卷：' + nameOf(d)" @click="viewed = d">查看答卷</button><OwnerPhones v-else :home-id="d.property_id" /></li>
          </ul>
          <div class="inside"><PageTurner v-model="page" :total="doors.data.value!.total" :size="SIZE" :unit="showsAll || search ? '户' : '户未作答'" /></div>
        </LoadState>
      </section>
      <KeyedForm v-if="door && mayEnterAt(survey.data.value!, door)" :paper="`${door.property_id} ${papersSaved}`" :busy="store.busy.value" class="card" @turn="chosen = doorBeside($event) ?? chosen" @submit.prevent="store.run('answered')">
        <template #head><h2>{{ nameOf(door) }}</h2><p v-if="door.waiting && !door.answered" class="amber" role="status">{{ sayAnswered(door) }}</p></template>
        <fieldset class="who-answered" data-keys>
          <legend>填写人</legend>
          <label v-for="(words, value) in RELATIONS" :key="value"><input v-model="relation" type="radio" name="filled by" :value="value" required />{{ words }}</label>
        </fieldset>
        <AnswerFields :key="door.property_id" v-model:consents="consents" :model-value="answers" :questions="survey.data.value!.questions" />
        <ActionNote :refused="store.refused.value" :done="store.done.value" />
        <p class="ends"><button v-for="(words, visit) in VISITS" :key="visit" type="button" :disabled="store.busy.value" @click="noteVisit(visit)">{{ words }}</button><button class="go" :disabled="store.busy.value">保存，下一户</button></p>
      </KeyedForm>
      <section v-else-if="door" class="card">
        <p role="status">{{ sayAnswered(door) }}</p>
        <p v-if="door.own_acceptance" class="hint">这是您计入的，要撤回须由同事办理。</p>
        <p v-else-if="mayTakeBack(door)" class="hint">不是这户答的，请按实际情况改记，回答随之撤回。</p>
        <p class="ends">
          <template v-if="mayTakeBack(door)"><button v-for="(words, visit) in VISITS" :key="visit" @click="noteVisit(visit)">{{ words }}</button></template>
          <button ref="nextButton" class="go" @click="turnToNext">下一户</button>
        </p>
      </section>
      <section v-else class="card"><p>{{ whyNoDoor }}</p></section>
    </div>
  </LoadState>
</template>

<style scoped>
.beside { grid-template-columns: 260px 1fr; align-items: start; }
.pick-list { max-height: 520px; overflow: auto; }
.flat .reveal-purpose { padding: 10px 20px; }
.inside { padding: 4px 20px 14px; }
.who-answered { border: 0; margin: 0 0 14px; padding: 0; }
.who-answered legend { font-weight: 600; padding: 0 0 4px; }
.who-answered label { display: inline-flex; align-items: center; gap: 6px; margin-right: 18px; font-size: 14px; color: var(--ink); }
.who-answered input { display: inline; width: auto; margin: 0; }
</style>
