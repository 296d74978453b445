<script setup lang="ts">
import { computed, reactive, ref, watch } from 'vue'
import { api, want, type Schema } from '../api/client'
import { uploadFiles } from '../api/files'
import DateField from '../parts/DateField.vue'
import FileField from '../parts/FileField.vue'
import FormDialog from '../parts/FormDialog.vue'
import { dateOf, yuan } from '../words'
import { billOf } from './homes'
import { PAPERS, type HomeState, type Signature } from './signatures'

// One paper on which homes signed, refused, or took their signatures back; another person confirms the entry.
const props = defineProps<{ planId: string; state: Schema['LiftStateBody'] }>()
const emit = defineEmits<{ close: []; stored: [warnings: string[]] }>()
const form = reactive({ kind: 'agreement' as Signature['kind'], accept: true, signed_on: props.state.outside_record_id ? '' : dateOf() })
const files = ref<File[]>([])

function isOpen(home: HomeState) {
  if (home.paper?.kind === form.kind) return false
  if (form.kind === 'consent') return home.occupied && home.consent?.accept !== form.accept
  return home.joins && billOf(home) > 0 && !(form.accept ? home.signed : home.refused)
}
const homes = computed(() => props.state.homes.filter(isOpen))
const ticked = ref<string[]>([])
const ownDates = reactive<Record<string, string>>({})
watch(() => form.kind + form.accept, () => (ticked.value = []))
const dateFor = (id: string) => ownDates[id] || form.signed_on

async function store() {
  const params = { path: { id: props.planId } }
  const body = {
    accept: form.accept,
    agreement_version: props.state.version,
    kind: form.kind,
    homes: ticked.value.map((id) => ({ property_id: id, signed_on: dateFor(id) })),
    scan_file_ids: await uploadFiles(files.value),
  }
  const sheet = await want(api.POST('/api/v1/staff/lift-plans/{id}/sheets', { params, body }))
  emit('stored', sheet.warnings?.map((w) => w.message) ?? [])
}
const typed = { form, ticked, ownDates }
</script>

<template>
  <FormDialog title="登记签字" deed="登记" :keep="typed" :keep-for="`${planId} ${state.version}`" :run="store" @close="$emit('close')">
    <label>
      材料种类
      <select v-model="form.kind">
        <option v-for="(words, kind) in PAPERS" :key="kind" :value="kind">{{ words }}</option>
      </select>
    </label>
    <label>
      住户意见
      <select v-model="form.accept">
        <option :value="true">同意并签署</option>
        <option :value="false">不签，或者撤回此前的签署</option>
      </select>
    </label>
    <DateField v-model="form.signed_on" label="签字日期" required />
    <FileField v-model="files" label="已签字的材料（照片或者 PDF）" required />
    <p v-if="!homes.length" class="hint w">没有需要登记这份材料的住户。</p>
    <p v-else class="w">
      勾选在这份材料上签字的住户，已选 {{ ticked.length }} 户。另一位同事复核后生效。
      <button type="button" class="link" @click="ticked = homes.map((h) => h.property_id)">全选</button>
    </p>
    <div class="w signers">
      <div v-for="{ property_id: id, label, ...share } in homes" :key="id">
        <label>
          <input v-model="ticked" type="checkbox" :value="id" :required="!ticked.length" />
          {{ label }}{{ form.kind === 'agreement' ? `，${yuan(billOf(share))} 元` : '' }}
        </label>
        <DateField v-if="ticked.includes(id)" :model-value="dateFor(id)" :label="label + ' 签于'" hide-label @update:model-value="ownDates[id] = $event" />
      </div>
    </div>
  </FormDialog>
</template>

<style scoped>
.signers { max-height: 32vh; overflow-y: auto; }
.signers > div { display: flex; align-items: center; justify-content: space-between; min-height: 32px; }
.signers label { display: flex; align-items: center; gap: 8px; color: var(--ink); font-size: 14px; }
.signers :deep(input) { width: auto; height: auto; min-height: 0; margin: 0; padding: 2px 8px; }
</style>
