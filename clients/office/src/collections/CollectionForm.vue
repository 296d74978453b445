<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
import { useRouter } from 'vue-router'
import { api, want } from '../api/client'
import { useEdit } from '../drafts/useEdit'
import ScopeFields from '../motions/ScopeFields.vue'
import AudienceSize from '../parts/AudienceSize.vue'
import DateField from '../parts/DateField.vue'
import FormDialog from '../parts/FormDialog.vue'
import HundredthsInput from '../parts/HundredthsInput.vue'
import YuanField from '../parts/YuanField.vue'
import type { Scheme } from '../schemes/scheme'
import { CODES, dateOf } from '../words'
import { proposeDraft, toDraft, type Detail, type Draft } from './collection'

const props = defineProps<{ estateId?: string; draft?: Detail; scheme?: Scheme }>()
const emit = defineEmits<{ close: []; stored: [] }>()
const router = useRouter()
const estate = ref(props.draft?.estate_id ?? props.scheme?.estate_id ?? props.estateId ?? '')
const UNCHOSEN = '' as Draft['basis'] // the form is not sent with it
const proposed = props.scheme && proposeDraft(props.scheme)
const edit = props.draft && useEdit(() => props.draft, toDraft, { labels: { whole_yuan: '进位到整元' } })
const form =
  edit?.form ??
  reactive<Draft>({
    scope: { type: 'estate', id: estate.value },
    title: '',
    basis: UNCHOSEN,
    amount_fen: 0,
    due_on: '',
    whole_yuan: true,
    ...proposed,
  })
// What the owners have voted on needs no preview; any other amounts do.
const isAsPassed = computed(
  () =>
    form.scope.id === proposed?.scope.id &&
    form.basis === proposed.basis &&
    form.amount_fen === proposed.amount_fen &&
    !form.include_accessories,
)
const hasExemptions = ref(false)
const publishesAtOnce = computed(() => isAsPassed.value && !hasExemptions.value)
const AMOUNTS = { per_home: '每户金额', per_m2: '每平方米金额', total_by_area: '筹资总额' }
const losesExemptions = computed(() => !!edit?.record.exemptions.length && form.scope.id !== edit.record.scope.id)

let createdId = '' // a refused publication is tried again with the same draft
async function store() {
  if (edit) {
    const body = losesExemptions.value ? { ...form, exemptions: [] } : form
    await want(edit.PUT('/api/v1/staff/collections/{id}', { params: { path: { id: edit.record.id } }, body }))
    return emit('stored')
  }
  if (createdId)
    await want(api.PUT('/api/v1/staff/collections/{id}', { params: { path: { id: createdId } }, body: form }))
  else createdId = (await want(api.POST('/api/v1/staff/collections', { body: form }))).id
  if (publishesAtOnce.value)
    await want(api.POST('/api/v1/staff/collections/{id}/publish', { params: { path: { id: createdId } } }))
  await router.push('/funds/collections/' + createdId)
}
const typed = { form, estate }
</script>

<template>
  <FormDialog
    :title="draft ? '修改筹资' : '发起筹资'"
    :deed="publishesAtOnce ? '发布筹资' : '保存并预览'"
    :keep="typed"
    :keep-for="scheme?.id"
    :edit="edit"
    :run="store"
    @close="$emit('close')"
  >
    <p v-if="scheme" class="w told ok">
      业主通过的第 {{ scheme.version }} 版方案，居民出资：<b>{{ scheme.residents_part?.words }}</b>
      <template v-if="proposed!.amount_fen !== scheme.residents_part?.per_home_fen">，每户金额已进位到整元</template>
    </p>
    <ScopeFields v-model="form.scope" v-model:estate="estate" question="筹资范围" />
    <label class="w">筹资事项<input v-model="form.title" required maxlength="100" /></label>
    <label>
      筹资方式
      <select v-model="form.basis" required>
        <option value="" disabled>请选择</option>
        <option v-for="(words, basis) in CODES.collection_basis" :key="basis" :value="basis">{{ words }}</option>
      </select>
    </label>
    <YuanField v-model="form.amount_fen" :label="AMOUNTS[form.basis] ?? '金额'" required />
    <DateField v-model="form.due_on" label="交款期限" :min="dateOf()" required />
    <label>目标出资率（%，选填）<HundredthsInput v-model="form.target_bp" unit="%" /></label>
    <label class="tick"><input v-model="form.include_accessories" type="checkbox" /> 车位、储藏室也出资</label>
    <label class="tick"><input v-model="form.whole_yuan" type="checkbox" /> 按整元收，不收角、分</label>
    <p v-if="losesExemptions" class="late w">范围改了，免交的住户要重新登记。</p>
    <label v-if="isAsPassed" class="tick">
      <input v-model="hasExemptions" type="checkbox" /> 有住户免交，先核对再发布
    </label>
    <AudienceSize v-if="publishesAtOnce" :audience="form.scope" words="发布后金额固定，通知" />
    <p v-else class="hint w">下一页可以核对各户金额、登记免交。发布以前居民看不到。</p>
    <slot />
  </FormDialog>
</template>

<style scoped>
input[type='checkbox'] {
  display: inline;
  width: auto;
}
</style>
