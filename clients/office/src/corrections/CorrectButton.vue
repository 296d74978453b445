<script setup lang="ts">
import { defineAsyncComponent, shallowRef } from 'vue'
import { useAction } from '../api/action'
import { api, want, type Schema } from '../api/client'
import type { Kind } from './kinds'

// Opens a record for correction, with its earlier corrections. The server says which fields it has.
const props = defineProps<{ of: Kind; id: string; name: string; words?: string }>()
const emit = defineEmits<{ corrected: [] }>()
const CorrectionDialog = defineAsyncComponent(() => import('./CorrectionDialog.vue'))
const record = shallowRef<Schema['StaffCorrectableRecord']>()

const open = useAction(async () => {
  const params = { path: { id: props.id } }
  record.value = await want(api.GET(`/api/v1/staff/${props.of}/{id}/corrections`, { params }))
})
async function correct(body: Schema['StaffCorrectedValues']) {
  await want(api.POST(`/api/v1/staff/${props.of}/{id}/corrections`, { params: { path: { id: props.id } }, body }))
  emit('corrected')
}
const pathOf = (file: string) => `/api/v1/staff/${props.of}/${props.id}/corrections/files/${file}`
</script>

<template>
  <span class="correct">
    <button type="button" class="link" :aria-label="words ?? '更正：' + name" @click="open.run">
      {{ words ?? '更正' }}
    </button>
    <span v-if="open.refused.value" class="late" role="alert">{{ open.refused.value.message }}</span>
    <Teleport v-if="record" to="body">
      <CorrectionDialog
        :id="id"
        :title="'更正：' + name.slice(0, 40)"
        :record="record"
        :path-of="pathOf"
        :run="correct"
        @close="record = undefined"
      />
    </Teleport>
  </span>
</template>

<style scoped>
.correct {
  margin-left: 14px;
  align-self: center;
}
h2 > .correct {
  font-size: 13px;
  font-weight: 400;
}
</style>
