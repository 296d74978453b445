<script setup lang="ts">
import { computed, reactive, ref, watchEffect } from 'vue'
import { api, want, type Schema } from '../api/client'
import { uploadFiles } from '../api/files'
import FileField from '../parts/FileField.vue'
import FormDialog from '../parts/FormDialog.vue'
import { dateOf, yuan } from '../words'
import { PAPERS, type HomeState, type Signature } from './signatures'

// A home signed on paper, or took its signature back; another person confirms the entry.
const props = defineProps<{ planId: string; state: Schema['LiftStateBody'] }>()
const emit = defineEmits<{ close: []; stored: [] }>()
const form = reactive({ kind: 'agreement' as Signature['kind'], accept: true, property_id: '', signed_on: dateOf() })
const files = ref<File[]>([])

function isOpen(home: HomeState) {
  if (home.paper?.kind === form.kind) return false
  if (form.kind === 'consent') return home.occupied && home.consents !== form.accept
  return home.joins && home.share_fen > 0 && home.signed !== form.accept
}
const homes = computed(() => props.state.homes.filter(isOpen))
watchEffect(() => (form.property_id = homes.value[0]?.property_id ?? ''))

async function store() {
  const params = { path: { id: props.planId, property_id: form.property_id } }
  const body = {
    accept: form.accept,
    agreement_version: props.state.version,
    signed_on: form.signed_on,
    scan_file_ids: await uploadFiles(files.value),
  }
  await want(api.POST(`/api/v1/staff/lift-plans/{id}/${form.kind}/{property_id}`, { params, body }))
  emit('stored')
}
</script>

<template>
  <FormDialog title="登记签字" deed="登记" :run="store" @close="$emit('close')">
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
        <option :value="false">撤回此前的签署</option>
      </select>
    </label>
    <label>
      房屋
      <select v-model="form.property_id" required>
        <option v-for="h in homes" :key="h.property_id" :value="h.property_id">
          {{ h.label }}{{ form.kind === 'agreement' ? `，${yuan(h.share_fen)} 元` : '' }}
        </option>
      </select>
    </label>
    <label>签字日期<input v-model="form.signed_on" type="date" required /></label>
    <FileField v-model="files" class="w" label="已签字的材料（照片或者 PDF）" required />
    <p class="hint w">{{ homes.length ? '另一位同事复核后生效。' : '没有需要登记这份材料的住户。' }}</p>
  </FormDialog>
</template>
