<script setup lang="ts">
import { ref } from 'vue'
import FormDialog from '../parts/FormDialog.vue'
import { saveFinished, type DaysByEstate } from './finished'
import FinishedFields from './FinishedFields.vue'

// 早已完工 of one estate. acceptedOn is the day that the registry already has.
const props = defineProps<{ estateId: string; name: string; acceptedOn?: string }>()
const days = ref<DaysByEstate>({ [props.estateId]: { accepted_on: props.acceptedOn ?? '', handed_over_on: '' } })
const save = (): Promise<unknown> => saveFinished(props.estateId, days.value[props.estateId]!)
</script>

<template>
  <FormDialog title="早已完工" deed="登记" :run="save">
    <p class="w">用本系统以前已经改造完的小区，填这两个日期即可。</p>
    <FinishedFields v-model="days" :estates="[{ estate_id: estateId, name }]" required />
    <p class="w soft">登记后，小区列入项目台账，算作已完工。填错的，在项目页面修改日期或撤销项目。</p>
  </FormDialog>
</template>
