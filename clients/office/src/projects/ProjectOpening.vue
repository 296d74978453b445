<script setup lang="ts">
import { computed, ref } from 'vue'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import { dateOf } from '../words'
import StepDialog from './StepDialog.vue'

// 立项: enters an estate into the project ledger.
const props = defineProps<{ estateId: string; name: string }>()
const emit = defineEmits<{ opened: [id: string] }>()
const thisYear = Number(dateOf().slice(0, 4))
const year = ref<number | ''>('')
const projectId = ref('')

const params = { path: { id: props.estateId } }
const estate = useQuery(() => want(api.GET('/api/v1/staff/estates/{id}/eligibility', { params })))
const completion = computed(() => {
  const offered = estate.data.value?.opening
  return offered && { ...offered, awaits: ['open_project'] }
})

async function store(): Promise<string> {
  const body = { batch_year: Number(year.value), estate_id: props.estateId }
  projectId.value = (await want(api.POST('/api/v1/staff/projects', { body }))).id
  return projectId.value
}
</script>

<template>
  <StepDialog
    v-if="estate.data.value || estate.failed.value"
    :title="'立项：' + name"
    deed="立项"
    :run="store"
    :completion="completion"
    :supplies="['open_project']"
    @stored="emit('opened', projectId)"
  >
    <label class="w">
      列入哪一年的计划
      <input
        v-model.number="year"
        type="number"
        min="1990"
        :max="thisYear + 10"
        :placeholder="'例如：' + thisYear"
        required
      />
    </label>
  </StepDialog>
</template>
