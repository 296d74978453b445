<script setup lang="ts">
import { computed } from 'vue'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import { byId, type EstatePage } from '../batch/batch'
import { useEdit } from '../drafts/useEdit'
import FormDialog from '../parts/FormDialog.vue'
import LoadState from '../parts/LoadState.vue'
import ModalDialog from '../parts/ModalDialog.vue'
import { FINISHED_EFFECT, FINISHED_REMEDY, saveFinished, type DaysByEstate, type FinishedDays } from './finished'
import FinishedFields from './FinishedFields.vue'
import { loadProject } from './writes'

// 早已完工 of one estate, or the correction of its days.
const props = defineProps<{ estateId: string; name: string; corrects?: boolean }>()
defineEmits<{ close: [] }>()
const title = props.corrects ? '更正日期' : '早已完工'

/** Reads the estate's page, which has the version, and then the days, which are its project's if it has one. */
async function read(): Promise<EstatePage & { days: FinishedDays }> {
  const page = await want(api.GET('/api/v1/staff/estates/{id}/page', byId(props.estateId)))
  const id = page.way.project_id
  const { dates } = id ? await loadProject(id) : { dates: undefined }
  const accepted_on = dates?.accepted?.actual ?? page.estate.accepted_on ?? ''
  return Object.assign(page, { days: { accepted_on, handed_over_on: dates?.handed_over?.actual ?? '' } })
}
const stored = useQuery(read)
const edit = useEdit(
  () => stored.data.value,
  ({ days }) => days,
  { labels: { accepted_on: '验收日期', handed_over_on: '移交日期' }, read },
)
const { form } = edit
const days = computed({
  get: (): DaysByEstate => ({ [props.estateId]: form }),
  set: (typed: DaysByEstate) => Object.assign(form, typed[props.estateId]),
})
</script>

<template>
  <FormDialog
    v-if="stored.data.value"
    :title="title"
    :deed="corrects ? '保存' : '登记'"
    :keep="form"
    :edit="edit"
    :run="() => saveFinished(edit, estateId, form)"
    @close="$emit('close')"
  >
    <p v-if="!corrects" class="w">用本系统以前已经改造完的小区，填这两个日期即可。</p>
    <FinishedFields v-model="days" :estates="[{ estate_id: estateId, name }]" required />
    <p v-if="corrects" class="w soft">按验收年份自动生成的批次、项目名称和编号，随年份一起更正。</p>
    <template v-else>
      <p class="w soft">登记后，{{ FINISHED_EFFECT }}</p>
      <p class="w soft">{{ FINISHED_REMEDY }}</p>
    </template>
  </FormDialog>
  <ModalDialog v-else-if="stored.failed.value" :title="title" @close="$emit('close')">
    <LoadState :data="undefined" :failed="stored.failed.value" @again="stored.refresh" />
    <p class="ends"><button @click="$emit('close')">返回</button></p>
  </ModalDialog>
</template>
