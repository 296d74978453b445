<script setup lang="ts">
import { ref } from 'vue'
import { api, want } from '../api/client'
import FormDialog from '../parts/FormDialog.vue'

// Says that a decision of a joint meeting or a finding on the spot is dealt with.
const props = defineProps<{ id: string; of: 'joint-decisions' | 'supervision-visits'; what: string }>()
const emit = defineEmits<{ close: []; done: [] }>()
const text = ref('')
async function store() {
  await want(api.POST(`/api/v1/staff/${props.of}/{id}/done`, { params: { path: { id: props.id } }, body: { text: text.value } }))
  emit('done')
}
</script>

<template>
  <FormDialog title="办结" deed="保存" :run="store" @close="$emit('close')">
    <p class="w">{{ what }}</p>
    <label class="w">办理情况<input v-model="text" required maxlength="1000" /></label>
  </FormDialog>
</template>
