<script setup lang="ts">
import { api, want, type Schema } from '../api/client'
import DeedButton from '../parts/DeedButton.vue'

// Why a variant's agreement has lapsed or waits, and the way out of a joining that is never signed.
const props = defineProps<{ plan: Schema['LiftPlanBody']; state: Schema['LiftStateBody'] }>()
const emit = defineEmits<{ changed: [] }>()
async function cancel() {
  await want(api.DELETE('/api/v1/staff/lift-plans/{id}/buy-in', { params: { path: { id: props.plan.id! } } }))
  emit('changed')
}
</script>

<template>
  <div v-if="state.note || state.joining" class="told">
    {{ state.note }}
    <DeedButton v-if="state.joining && !plan.revision" words="取消后加入" title="取消后加入？" :run="cancel">
      方案恢复为后加入以前的分摊，原来的表决和签字继续有效。为这次后加入签的字失效，后加入住户已交的钱应当退还。
    </DeedButton>
  </div>
</template>
