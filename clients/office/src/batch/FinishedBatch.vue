<script setup lang="ts">
import { ref } from 'vue'
import { FINISHED_EFFECT, FINISHED_REMEDY, newFinishedBatch, type DaysByEstate } from '../projects/finished'
import FinishedFields from '../projects/FinishedFields.vue'
import type { Estate } from './batch'
import BatchDialog from './BatchDialog.vue'

defineProps<{ estates: Estate[] }>()

const days = ref<DaysByEstate>({})
const typed = { days }
const batch = newFinishedBatch(() => days.value)
</script>

<template>
  <BatchDialog title="早已完工" deed="登记" at-once :estates="estates" :batch="batch" :keep="typed">
    <p class="w">用本系统以前已经改造完的小区，填这两个日期即可。不填的小区不登记。</p>
    <FinishedFields v-model="days" :estates="estates" />
    <p class="w soft">登记后，{{ FINISHED_EFFECT }}</p>
    <p class="w soft">{{ FINISHED_REMEDY }}</p>
  </BatchDialog>
</template>
