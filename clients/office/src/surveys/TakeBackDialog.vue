<script setup lang="ts">
import { api, want } from '../api/client'
import DeedDialog from '../parts/DeedDialog.vue'
import { nameDoor, VISITS, type Door, type Survey } from './survey'

// Removes what staff typed or accepted for a door. The answer that it replaced returns, or else a visit is noted.
const props = defineProps<{ survey: Survey; door: Door; visit?: keyof typeof VISITS }>()
const emit = defineEmits<{ taken: [door: Door]; close: [] }>()

async function takeBack(): Promise<void> {
  const params = { path: { id: props.survey.id, property_id: props.door.property_id } }
  const body = { visit: props.visit, take_back: true, late: !!props.survey.late_until }
  await want(api.PUT('/api/v1/staff/surveys/{id}/responses/{property_id}', { params, body }))
  emit('taken', props.door)
}
</script>

<template>
  <DeedDialog title="撤回这户的回答？" deed="撤回" stay="不撤回" :run="takeBack" @close="emit('close')">
    <p>{{ nameDoor(survey, door) }} 的这份回答不再计入，也不能恢复。</p>
    <p>它替换过别的回答的，原来那份重新计入；否则这户改记为“{{ visit ? VISITS[visit] : '未作答' }}”。</p>
  </DeedDialog>
</template>
