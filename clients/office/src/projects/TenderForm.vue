<script setup lang="ts">
import { ref } from 'vue'
import { uploadFiles } from '../api/files'
import DateField from '../parts/DateField.vue'
import FileField from '../parts/FileField.vue'
import { dateOf } from '../words'
import { useProjectEdit } from './edit'
import StepDialog from './StepDialog.vue'
import { addPaper, changeTerms, setActualDay, type Project } from './writes'

// The tender's day, its paper and the contractor. asked: `tendered` if the paper is there, `contractor` for the
// contractor alone.
const props = defineProps<{ project: Project; asked?: string }>()
const asksDay = props.asked !== 'contractor'
const asksPaper = props.asked === 'tender'
const asksContractor = !!props.project.allowed?.includes('edit')
const edit = useProjectEdit(
  () => props.project,
  ({ dates, contractor = '', contractor_telephone = '' }) => ({
    actual_tendered: dates.tendered?.actual ?? '',
    firm: { contractor, contractor_telephone },
  }),
)
const { form } = edit
const files = ref<File[]>([])
const supplies = [...(asksDay ? ['tender'] : []), ...(asksContractor ? ['contractor'] : [])]

async function store(): Promise<void> {
  if (asksContractor) await changeTerms(edit, form.firm)
  if (asksDay) await setActualDay(edit, 'tendered', form.actual_tendered)
  if (!asksPaper) return
  await addPaper(props.project, {
    kind: 'tender',
    on: form.actual_tendered,
    readers: 'all',
    file_ids: await uploadFiles(files.value),
  })
}
</script>

<template>
  <StepDialog
    :title="asksDay ? '登记招标' : '登记施工单位'"
    deed="保存"
    :keep="form"
    :edit="edit"
    :run="store"
    :completion="project.completion"
    :supplies="supplies"
  >
    <DateField v-if="asksDay" v-model="form.actual_tendered" label="招标日期" :max="dateOf()" required />
    <FileField v-if="asksPaper" v-model="files" label="中标（比选）材料" required />
    <template v-if="asksContractor">
      <label>施工单位<input v-model.trim="form.firm.contractor" required maxlength="100" /></label>
      <label
        >现场电话（向居民公开）<input v-model.trim="form.firm.contractor_telephone" type="tel" maxlength="40"
      /></label>
    </template>
    <p v-else class="soft w">施工单位由街道或社区登记。</p>
  </StepDialog>
</template>
