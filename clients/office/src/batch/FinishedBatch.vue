<script setup lang="ts">
import { ref } from 'vue'
import { newFinishedBatch, type DaysByEstate } from '../projects/finished'
import FinishedFields from '../projects/FinishedFields.vue'
import type { Estate } from './batch'
import BatchDialog from './BatchDialog.vue'

defineProps<{ estates: Estate[] }>()

const days = ref<DaysByEstate>({})
const batch = newFinishedBatch(() => days.value)
</script>

<template>
  <BatchDialog title="早已完工" deed="登记" at-once :estates="estates" :batch="batch">
    <p class="w">用本系统以前已经改造完的小区，填这两个日期即可。不填的小区不登记。</p>
    <FinishedFields v-model="days" :estates="estates" />
    <p class="w soft">登记后，小区列入项目台账，算作已完工。填错的，在项目页面修改日期或撤销项目。</p>
  </BatchDialog>
</template>
