<script setup lang="ts">
import { ref } from 'vue'
import { reword } from '../polls/poll'
import DeliveryDialog from '../service/DeliveryDialog.vue'
import MailingDialog from '../service/MailingDialog.vue'
import type { Motion } from '../service/service'
import { ADVICE, isWork, labelOf, type Household } from './households'
import VisitLog from './VisitLog.vue'

// Everything that is recorded for one household of the list: deliveries, letters and visits.
defineProps<{ motion: Motion; household: Household; editable: boolean }>()
defineEmits<{ close: []; changed: [] }>()
const isMailing = ref(false)
const isChanged = ref(false) // the advice is then out of date
</script>

<template>
  <DeliveryDialog
    :motion-id="motion.id"
    :voter-id="household.service.voter_id"
    :label="labelOf(household)"
    :editable="editable"
    @close="$emit('close')"
    @changed="((isChanged = true), $emit('changed'))"
  >
    <template #before>
      <p v-if="isWork(household.next) && !isChanged" class="told advice">
        {{ reword(motion, ADVICE[household.next]) }}
      </p>
    </template>
    <button v-if="motion.allowed.includes('print_papers')" @click="isMailing = true">打印邮寄材料</button>
    <MailingDialog
      v-if="isMailing"
      :motion="motion"
      :voter-id="household.service.voter_id"
      @close="isMailing = false"
    />
    <template #after="{ contacts, refresh }">
      <h3>走访</h3>
      <VisitLog
        :motion="motion"
        :voter-id="household.service.voter_id"
        :visits="contacts.visits"
        :noting="motion.allowed.includes('visit')"
        @changed="refresh"
      />
      <p class="row-actions">
        <RouterLink :to="'/homes/' + household.property_id">查看房屋</RouterLink>
        <RouterLink v-if="household.next === 'call'" :to="`/motions/${motion.id}/calls`">打电话</RouterLink>
        <RouterLink v-if="household.next === 'check_paper'" :to="`/motions/${motion.id}?do=check_papers`"
          >去核对</RouterLink
        >
      </p>
    </template>
  </DeliveryDialog>
</template>

<style scoped>
.advice {
  margin-bottom: 10px;
}
h3 {
  margin: 14px 0 6px;
  font-size: 14px;
}
.row-actions {
  margin-top: 12px;
}
</style>
