<script setup lang="ts">
import { ref } from 'vue'
import FormDialog from '../parts/FormDialog.vue'
import { FINISHED_EFFECT, FINISHED_REMEDY, saveFinished, type DaysByEstate } from './finished'
import FinishedFields from './FinishedFields.vue'

// 早已完工 of one estate, or the correction of its days. acceptedOn and handedOverOn are the days already stored.
const props = defineProps<{
  estateId: string
  name: string
  acceptedOn?: string
  handedOverOn?: string
  corrects?: boolean
}>()
const emit = defineEmits<{ stored: [] }>()
const days = ref<DaysByEstate>({
  [props.estateId]: { accepted_on: props.acceptedOn ?? '', handed_over_on: props.handedOverOn ?? '' },
})
const typed = { days }

async function save(): Promise<void> {
  await saveFinished(props.estateId, days.value[props.estateId]!)
  emit('stored')
}
</script>

<template>
  <FormDialog :title="corrects ? '更正日期' : '早已完工'" :deed="corrects ? '保存' : '登记'" :keep="typed" :run="save">
    <p v-if="!corrects" class="w">用本系统以前已经改造完的小区，填这两个日期即可。</p>
    <FinishedFields v-model="days" :estates="[{ estate_id: estateId, name }]" required />
    <p v-if="corrects" class="w soft">按验收年份自动生成的批次、项目名称和编号，随年份一起更正。</p>
    <template v-else>
      <p class="w soft">登记后，{{ FINISHED_EFFECT }}</p>
      <p class="w soft">{{ FINISHED_REMEDY }}</p>
    </template>
  </FormDialog>
</template>
