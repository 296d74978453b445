<script setup lang="ts">
import type { Schema } from '../api/client'
import SentMessages from '../messages/SentMessages.vue'

// A vote's automatic messages.
defineProps<{ motion: Schema['StaffMotionBody'] }>()
</script>

<template>
  <section class="card">
    <h2>手机消息 <small>发布、开始、截止前和结束时发出</small></h2>
    <SentMessages :id="motion.id" :key="motion.status" of="motions" />
  </section>
</template>
