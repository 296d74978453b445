<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
import { useRouter } from 'vue-router'
import { api, want } from '../api/client'
import ScopeFields from '../motions/ScopeFields.vue'
import FormDialog from '../parts/FormDialog.vue'
import HundredthsInput from '../parts/HundredthsInput.vue'
import YuanField from '../parts/YuanField.vue'
import { CODES, dateOf } from '../words'
import { saveDraft, toDraft, type Detail, type Draft } from './collection'

const props = defineProps<{ estateId?: string; draft?: Detail }>()
const emit = defineEmits<{ close: []; stored: [] }>()
const router = useRouter()
const estate = ref(props.draft?.estate_id ?? props.estateId ?? '')
const UNCHOSEN = '' as Draft['basis'] // the form is not sent with it
const form = reactive<Draft>(
  props.draft
    ? toDraft(props.draft)
    : { scope: { type: 'estate', id: estate.value }, title: '', basis: UNCHOSEN, amount_fen: 0, due_on: '' },
)
const AMOUNTS = { per_home: '每户金额', per_m2: '每平方米金额', total_by_area: '筹资总额' }
const losesExemptions = computed(() => !!props.draft?.exemptions.length && form.scope.id !== props.draft.scope.id)

async function store() {
  if (props.draft) {
    await saveDraft(props.draft.id, losesExemptions.value ? { ...form, exemptions: [] } : form)
    return emit('stored')
  }
  const { id } = await want(api.POST('/api/v1/staff/collections', { body: form }))
  await router.push('/funds/collections/' + id)
}
const typed = { form, estate }
</script>

<template>
  <FormDialog
    :title="draft ? '修改筹资' : '发起筹资'"
    deed="保存并预览"
    :keep="typed"
    :run="store"
    @close="$emit('close')"
  >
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
    <label>交款期限<input v-model="form.due_on" type="date" :min="dateOf()" required /></label>
    <label>目标出资率（%，可不填）<HundredthsInput v-model="form.target_bp" /></label>
    <label class="w tick"><input v-model="form.include_accessories" type="checkbox" /> 车位、储藏室也出资</label>
    <p v-if="losesExemptions" class="late w">范围改了，免交的住户要重新登记。</p>
    <p class="hint w">下一页可以核对各户金额、登记免交。发布以前居民看不到。</p>
  </FormDialog>
</template>

<style scoped>
input[type='checkbox'] {
  display: inline;
  width: auto;
}
</style>
