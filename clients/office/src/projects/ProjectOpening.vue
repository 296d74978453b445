<script setup lang="ts">
import { reactive } from 'vue'
import { api, want } from '../api/client'
import FormDialog from '../parts/FormDialog.vue'
import { dateOf } from '../words'

// 立项: enters an estate into the project ledger.
const props = defineProps<{ estateId: string; name: string }>()
const emit = defineEmits<{ close: []; opened: [id: string] }>()
const thisYear = Number(dateOf().slice(0, 4))
const form = reactive({ batch_year: '' as number | '', responsible_unit: '', responsible_person: '' })

async function store(): Promise<void> {
  const body = { ...form, batch_year: Number(form.batch_year), estate_id: props.estateId }
  emit('opened', (await want(api.POST('/api/v1/staff/projects', { body }))).id)
}
</script>

<template>
  <FormDialog :title="'立项：' + name" deed="立项" :run="store" @close="$emit('close')">
    <label class="w">
      列入哪一年的计划
      <input
        v-model.number="form.batch_year"
        type="number"
        min="1990"
        :max="thisYear + 10"
        :placeholder="'例如：' + thisYear"
        required
      />
    </label>
    <label>责任单位（可以后补）<input v-model.trim="form.responsible_unit" maxlength="100" /></label>
    <label>责任人（可以后补）<input v-model.trim="form.responsible_person" maxlength="50" /></label>
  </FormDialog>
</template>
