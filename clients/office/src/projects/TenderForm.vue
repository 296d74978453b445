<script setup lang="ts">
import { reactive, ref } from 'vue'
import { uploadFiles } from '../api/files'
import DateField from '../parts/DateField.vue'
import FileField from '../parts/FileField.vue'
import { dateOf } from '../words'
import StepDialog from './StepDialog.vue'
import { addPaper, changeTerms, setActualDay, type Project } from './writes'

// The tender's day, its paper and the contractor. asked: `tendered` if the paper is there, `contractor` for the
// contractor alone.
const props = defineProps<{ project: Project; asked?: string }>()
const asksDay = props.asked !== 'contractor'
const asksPaper = props.asked === 'tender'
const asksContractor = !!props.project.allowed?.includes('edit')
const day = ref(props.project.dates.tendered?.actual ?? '')
const firm = reactive({
  contractor: props.project.contractor ?? '',
  contractor_telephone: props.project.contractor_telephone ?? '',
})
const files = ref<File[]>([])
const supplies = [...(asksDay ? ['tender'] : []), ...(asksContractor ? ['contractor'] : [])]

async function store(): Promise<void> {
  if (asksContractor) await changeTerms(props.project, firm)
  if (asksDay) await setActualDay(props.project, 'tendered', day.value)
  if (!asksPaper) return
  await addPaper(props.project, {
    kind: 'tender',
    on: day.value,
    readers: 'all',
    file_ids: await uploadFiles(files.value),
  })
}
const typed = { day, firm }
</script>

<template>
  <StepDialog
    :title="asksDay ? '登记招标' : '登记施工单位'"
    deed="保存"
    :keep="typed"
    :run="store"
    :completion="project.completion"
    :supplies="supplies"
  >
    <DateField v-if="asksDay" v-model="day" label="招标日期" :max="dateOf()" required />
    <FileField v-if="asksPaper" v-model="files" label="中标（比选）材料" required />
    <template v-if="asksContractor">
      <label>施工单位<input v-model.trim="firm.contractor" required maxlength="100" /></label>
      <label>现场电话（向居民公开）<input v-model.trim="firm.contractor_telephone" type="tel" maxlength="40" /></label>
    </template>
    <p v-else class="soft w">施工单位由街道或社区登记。</p>
  </StepDialog>
</template>
