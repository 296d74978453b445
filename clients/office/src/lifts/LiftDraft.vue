<script setup lang="ts">
import { computed, nextTick, ref, shallowRef, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { useAction } from '../api/action'
import { allPages, api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import { isSame } from '../drafts/edits'
import KeptNote from '../drafts/KeptNote.vue'
import { useKept } from '../drafts/useKept'
import ActionNote from '../parts/ActionNote.vue'
import LineIcon from '../parts/LineIcon.vue'
import LoadState from '../parts/LoadState.vue'
import PageHead from '../parts/PageHead.vue'
import { day } from '../words'
import CostSum from './CostSum.vue'
import { isFolded, proposeTitle, readTrial, usesMoreSettings, type Stairwell, type Table, type Trial } from './draft'
import FloorShares from './FloorShares.vue'
import MainTerms from './MainTerms.vue'
import MissingFloors from './MissingFloors.vue'
import MoreTerms from './MoreTerms.vue'
import { formOf, termsOf, type Terms } from './terms'
import UnitChoice from './UnitChoice.vue'

// A variant of who pays what: a new one, or another version of one that a stairwell has already seen.
const props = defineProps<{ id?: string }>()
const router = useRouter()
const { unit: askedUnit, estate: askedEstate } = useRoute().query as Record<string, string | undefined>
const unit = ref(askedUnit ?? '')
const form = ref(formOf())
const reason = ref('')
const estate = ref(askedEstate ?? '')
const typed = { estate, unit, form, reason }
const kept = useKept('lifts', typed, { draftId: () => props.id, variant: askedUnit ?? askedEstate })
const more = ref<InstanceType<typeof MoreTerms>>()
const showsMore = ref(false)

const given = useQuery(async () => {
  const [presets, plan] = await Promise.all([
    want(api.GET('/api/v1/staff/lift-presets')),
    props.id ? want(api.GET('/api/v1/staff/lift-plans/{id}', { params: { path: { id: props.id } } })) : undefined,
  ])
  if (plan) {
    unit.value = plan.unit_id
    form.value = formOf(plan)
    showsMore.value ||= usesMoreSettings(plan, presets.items)
  }
  if (!askedUnit) kept.open()
  return { plan, presets: presets.items }
})
const stairwell = useQuery(async () => {
  const unit_id = unit.value
  if (!unit_id) return undefined
  const [intents, plans] = await Promise.all([
    want(api.GET('/api/v1/staff/units/{unit_id}/lift-intents', { params: { path: { unit_id } } })),
    props.id ? undefined : want(allPages.GET('/api/v1/staff/lift-plans', { params: { query: { unit_id } } })),
  ])
  return { ...intents, title: proposeTitle(plans?.items.map((plan) => plan.title) ?? []) }
})
const doors = computed(() => stairwell.data.value?.doors ?? [])
const missing = computed(() => doors.value.filter((door) => door.floor === null && !door.accessory))
const organiser = computed(() => stairwell.data.value?.organiser)
const place = computed(() => {
  const homes = doors.value.filter((door) => !door.accessory)
  const floors = Math.max(0, ...homes.map((door) => door.floor ?? 0))
  const size = floors && !missing.value.length ? `${floors} 层 ${homes.length} 户` : `${homes.length} 户`
  return stairwell.data.value ? `${stairwell.data.value.unit} · ${size}` : '新建'
})

const trial = shallowRef<Trial>() // the one from which the form was filled in
let proposedTitle = ''
const tables = computed((): Table[] => {
  const presets = given.data.value?.presets ?? []
  const tried = trial.value
  if (!tried || presets.some((preset) => isSame(preset.sharing, tried.sharing))) return presets
  return [{ name: tried.preset_name + '（试算时的）', sharing: tried.sharing }, ...presets]
})

/** Fills a new plan in for its stairwell. What the clerk typed before she chose the stairwell stays. */
function propose(chosen: Stairwell, title: string): void {
  if (!form.value.title || form.value.title === proposedTitle) form.value.title = title
  proposedTitle = title
  const isBlank = !form.value.cost_fen && !form.value.isSharingChosen && !form.value.subsidy.amount_fen
  if (!isBlank && !trial.value) return
  trial.value = chosen.trial
  Object.assign(form.value, readTrial(chosen.trial))
}
watch(stairwell.data, (now, before) => {
  if (!now) return
  if (!props.id && now.unit_id !== before?.unit_id) propose(now, now.title)
  if (askedUnit && !before) kept.open() // after the trial, which is not the clerk's typing
  // The terms may name a home of another stairwell, or one that has been retired or moved since.
  const ids = now.doors.map((door) => door.property_id)
  form.value.households = form.value.households.filter((h) => ids.includes(h.property_id))
})
const loaded = computed(() => (askedUnit && !stairwell.data.value ? undefined : given.data.value))
const notLoaded = computed(() => given.failed.value ?? (loaded.value ? undefined : stairwell.failed.value))
const loadAgain = () => Promise.all([given.refresh(), stairwell.refresh()])

const terms = computed(() => termsOf(form.value))
const compute = (asked: Omit<Terms, 'title'>) =>
  want(api.POST('/api/v1/staff/lift-plans/preview', { body: { ...asked, title: '测算', unit_id: unit.value } }))
const preview = useQuery(async () => {
  const isComplete = unit.value && form.value.isSharingChosen && terms.value.cost_fen
  return isComplete ? compute({ ...terms.value, cost_items: [] }) : undefined
})
const result = computed(() => (preview.failed.value ? undefined : preview.data.value))
const awaitsFloors = computed(() => preview.failed.value?.code === 'floor_unknown' && missing.value.length > 0)
// Agreed sums must come to what is shared, which the preview refuses to say until they do.
const toShare = useQuery(async () => {
  if (form.value.sharing.mode !== 'fixed' || !unit.value) return undefined
  const { cost_fen, subsidy, other_fen, compensation_fen } = terms.value
  return (await compute({ cost_fen, subsidy, other_fen, compensation_fen, sharing: { mode: 'equal' } })).to_share_fen
})
const floorsStored = () => Promise.all([stairwell.refresh(), preview.refresh()])
function clearTerm({ code, property_id }: Schema['LiftPlanBody']['warnings'][number]) {
  const own = form.value.households.find((h) => h.property_id === property_id)
  if (own) own[code === 'fixed_ignored' ? 'fixed_fen' : 'coefficient'] = undefined
}

/** Residents see a variant once it is saved, so Enter in a field does not save. */
const stayInField = (event: KeyboardEvent) => event.target instanceof HTMLInputElement && event.preventDefault()
const store = useAction(async () => {
  if (props.id) {
    const body = { ...terms.value, reason: reason.value.trim() }
    await want(api.PUT('/api/v1/staff/lift-plans/{id}', { params: { path: { id: props.id } }, body }))
    kept.finish()
    return router.push({ path: '/lifts/' + unit.value, query: { plan: props.id } })
  }
  const plan = await want(api.POST('/api/v1/staff/lift-plans', { body: { ...terms.value, unit_id: unit.value } }))
  kept.finish()
  return router.push({ path: '/lifts/' + unit.value, query: { plan: plan.id } })
})

watch([preview.failed, store.refused], (refusals) => {
  const fields = refusals.flatMap((refusal) => refusal?.problem.errors ?? [])
  showsMore.value ||= fields.some((field) => isFolded(field.location, form.value))
})
async function showMore(isShown: boolean): Promise<void> {
  showsMore.value = isShown
  await nextTick()
  if (isShown) (more.value!.$el as HTMLElement).querySelector('.cols')!.scrollIntoView({ block: 'nearest' })
}
</script>

<template>
  <LoadState :data="loaded" :failed="notLoaded" :thing="id ? '这个方案' : '这个单元'" @again="loadAgain">
    <form :key="kept.turn" @submit.prevent="store.run()" @keydown.enter="stayInField">
      <PageHead :title="id ? '修改方案' : '起草电梯方案'" :estate-id="stairwell.data.value?.estate_id ?? estate">
        <template #crumb><RouterLink to="/lifts">加装电梯</RouterLink> / {{ place }}</template>
        <RouterLink class="button" :to="unit ? { path: '/lifts/' + unit, query: { plan: id } } : '/lifts'">
          取消
        </RouterLink>
        <button class="go" :disabled="store.busy.value || more?.isUploading || !result">保存方案</button>
      </PageHead>
      <ActionNote class="note" :refused="store.refused.value ?? stairwell.failed.value" />
      <KeptNote :kept="kept" />
      <p v-for="w in result?.warnings" :key="w.message" class="told note">
        {{ w.message }}。<button type="button" class="link" @click="clearTerm(w)">清除这项约定</button>
      </p>
      <div class="cols">
        <section class="card terms">
          <div v-if="!id && !askedUnit" class="form"><UnitChoice v-model="unit" v-model:estate="estate" /></div>
          <p v-if="trial" class="told ok">
            <LineIcon name="user-round" /> 已按牵头人<template v-if="organiser?.confirmed"
              ><b>{{ organiser.name }}</b
              >（{{ organiser.room }}）</template
            >{{ day(trial.proposed_at) }}的试算填好，请核对
          </p>
          <MainTerms
            v-model="form"
            :terms="terms"
            :tables="tables"
            :stored="loaded!.plan"
            :result="result"
            @more="showMore(true)"
          />
          <div v-if="id">
            <label class="reason">修改原因<input v-model="reason" required maxlength="500" /></label>
            <p class="hint">
              已有签字、表决或交款的，须另一位同事复核后生效，各户须重新签字；只是让住户按协议后加入的除外。
            </p>
          </div>
          <button type="button" class="fold" :aria-expanded="showsMore" @click="showMore(!showsMore)">
            <LineIcon name="chevron-down" /><b>更多设置</b><small>图纸、每年运行费、逐户约定、补充条款等</small>
          </button>
        </section>
        <section class="card flat">
          <h2><LineIcon name="house" />各户出多少 <small>单位：元 · 随填随算</small></h2>
          <div class="summary">
            <p v-if="missing.length" class="told">
              带问号的楼层是按门牌推测的，写入名册后才能按楼层分摊。<br />
              <MissingFloors :homes="missing" shows-proposals @stored="floorsStored" />
            </p>
            <CostSum v-if="result" :plan="result" />
            <p v-else-if="!preview.failed.value" class="soft">
              {{ unit ? '' : '选好单元，' }}填上总价、选好分摊办法，这里就算出来。
            </p>
            <ActionNote v-else-if="!awaitsFloors" :refused="preview.failed.value" />
            <p v-if="preview.failed.value?.fieldError('whole_yuan')">
              <button type="button" @click="form.whole_yuan = false">改为算到分</button>
            </p>
          </div>
          <FloorShares
            v-if="doors.length"
            v-model:households="form.households"
            :doors="doors"
            :terms="terms"
            :result="preview.data.value"
            :is-refused="!result"
          />
        </section>
      </div>
      <MoreTerms
        v-show="showsMore"
        ref="more"
        v-model="form"
        class="more"
        :doors="doors"
        :tables="tables"
        :stored="loaded!.plan"
        :result="result"
        :to-share="toShare.data.value"
        @invalid.capture="showsMore = true"
      />
    </form>
  </LoadState>
</template>

<style scoped>
.cols {
  grid-template-columns: 440px minmax(0, 1fr);
  align-items: stretch;
}
.card.flat {
  overflow-x: auto;
}
.note {
  margin-bottom: 14px;
}
.terms {
  display: flex;
  flex-direction: column;
  padding: 20px 20px 0;
}
.terms > :deep(:not(.fold)) {
  margin-bottom: 20px;
}
.reason {
  color: var(--ink);
  font-size: 14px;
  font-weight: 600;
}
.reason input {
  height: 44px;
  font-weight: 400;
}
.hint {
  margin-top: 4px;
}
.fold {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 0 8px;
  margin: auto -20px 0;
  padding: 15px 20px;
  border-width: 1px 0 0;
  border-color: var(--line);
  border-radius: 0 0 10px 10px;
  color: var(--brand);
}
.fold small {
  color: var(--ink-2);
  font-size: 13px;
}
.fold[aria-expanded='false'] .icon {
  transform: rotate(-90deg);
}
.summary {
  display: grid;
  gap: 8px;
  padding: 0 20px 14px;
}
.more {
  margin-top: 16px;
}
</style>
