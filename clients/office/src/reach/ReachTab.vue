<script setup lang="ts">
import { ref } from 'vue'
import type { Schema } from '../api/client'
import ServicePanel from '../service/ServicePanel.vue'
import SmsCard from '../sms/SmsCard.vue'
import MessagesCard from './MessagesCard.vue'
import CallCard from './CallCard.vue'

// 通知与送达 of a published vote or assembly: its service, and the reminders side by side.
defineProps<{ motion: Schema['StaffMotionBody'] }>()
defineEmits<{ changed: [] }>()
const receiptsVersion = ref(0) // the card of messages counts delivered SMS too
</script>

<template>
  <ServicePanel :motion="motion" @changed="$emit('changed')">
    <div class="reminders">
      <MessagesCard :key="receiptsVersion" :motion="motion" />
      <CallCard :motion="motion" />
      <SmsCard :motion="motion" @delivered="receiptsVersion++" />
    </div>
  </ServicePanel>
</template>

<style scoped>
.reminders {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(320px, 1fr));
  gap: 16px;
}
.reminders:empty {
  display: none;
}
.reminders > :deep(.card) {
  min-width: 0;
  margin: 0;
}
</style>
