<script setup lang="ts">
import { ref } from 'vue'
import type { Schema } from '../api/client'
import SentMessages from '../messages/SentMessages.vue'

// A vote's automatic messages. They are sent in the background, so the counts change without a click here.
defineProps<{ motion: Schema['StaffMotionBody'] }>()
const reloads = ref(0)
</script>

<template>
  <section class="card">
    <h2>手机消息 <small>发布、开始、截止前和结束时发出</small></h2>
    <SentMessages :id="motion.id" :key="motion.status + reloads" of="motions" />
    <p><button @click="reloads++">重新统计</button></p>
  </section>
</template>
