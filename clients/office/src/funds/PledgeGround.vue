<script setup lang="ts">
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import { useEdit } from '../drafts/useEdit'
import FormDialog from '../parts/FormDialog.vue'
import LoadState from '../parts/LoadState.vue'
import { CODES } from '../words'

// The policy on which the treasury gives money. A pledge in a list has no version, so the form reads its own.
const props = defineProps<{ id: string }>()
const emit = defineEmits<{ close: []; stored: [] }>()
const params = { path: { id: props.id } }
const pledge = useQuery(() => want(api.GET('/api/v1/staff/pledges/{id}', { params })))
const edit = useEdit(
  () => pledge.data.value,
  ({ ground }) => ({ ground }),
  { labels: { ground: '政策依据' }, values: { ground: CODES.fiscal_ground } },
)
const { form } = edit

async function store(): Promise<void> {
  await want(edit.PUT('/api/v1/staff/pledges/{id}/ground', { params, body: { ground: form.ground! } }))
  emit('stored')
}
</script>

<template>
  <FormDialog title="财政出资依据" deed="保存" :edit="edit" :run="store" @close="$emit('close')">
    <div class="w">
      <LoadState :data="pledge.data.value" :failed="pledge.failed.value" @again="pledge.refresh">
        <label>
          政策依据
          <select v-model="form.ground" required>
            <option v-for="(words, code) in CODES.fiscal_ground" :key="code" :value="code">{{ words }}</option>
          </select>
        </label>
      </LoadState>
    </div>
    <p class="hint w">适用于此后登记的到账；已登记的凭证保留原依据。</p>
  </FormDialog>
</template>
