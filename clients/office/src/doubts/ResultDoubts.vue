<script setup lang="ts">
import { ref } from 'vue'
import { api, want, type Schema } from '../api/client'
import { session } from '../api/session'
import EndingButton from '../endings/EndingButton.vue'
import type { Ending, EndingFields } from '../endings/endings'
import DecisionActions from '../motions/DecisionActions.vue'

// The open and struck acts of a sealed vote, and the street's choice when the struck ones would turn it.
const props = defineProps<{ motion: Schema['StaffMotionBody']; doubts: NonNullable<Schema['Tally']['doubts']> }>()
const isProposed = ref(false)

function uphold(body: EndingFields, dry_run: boolean): Promise<Ending> {
  const params = { path: { id: props.motion.id }, query: { dry_run } }
  return want(api.POST('/api/v1/staff/motions/{id}/uphold', { params, body }))
}
</script>

<template>
  <div class="told result-doubts">
    <p v-for="note in doubts.notes" :key="note">{{ note }}</p>
    <template v-if="doubts.challenged">
      <div v-if="session.member?.rights.includes('motions.annul')" class="ways">
        <EndingButton
          words="维持决定"
          reason-label="理由（向居民公开，勿写姓名）"
          :send="uphold"
          @done="isProposed = true"
        />
        <DecisionActions :motion="motion" />
        <span role="status"
          ><b v-if="isProposed">已提交复核。</b>维持或撤销，须街道另一名工作人员在本页下方的“变更登记”中复核。</span
        >
      </div>
      <p v-else>须由街道的两名工作人员撤销或维持决定。</p>
    </template>
  </div>
</template>

<style scoped>
.result-doubts {
  margin-bottom: 16px;
}
.ways {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 8px;
  margin-top: 8px;
}
</style>
