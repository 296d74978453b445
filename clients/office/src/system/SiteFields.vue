<script setup lang="ts">
import type { Schema } from '../api/client'
import { SITE_LABELS } from './site'
import TextField from './TextField.vue'

defineProps<{ fixed: string[] }>()
const form = defineModel<Schema['Site']>({ required: true })
</script>

<template>
  <TextField
    v-for="(label, field) in SITE_LABELS"
    :key="field"
    v-model="form[field]"
    :label="label + (fixed.includes(field) ? '（由配置文件指定）' : '（选填）')"
    :readonly="fixed.includes(field)"
    maxlength="60"
  />
  <p class="w hint">显示在工作台和居民端。不填个人信息处理者的，由各街道办事处担任。</p>
</template>
