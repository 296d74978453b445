<script setup lang="ts">
import { want } from '../api/client'
import { useProjectEdit } from './edit'
import StepDialog from './StepDialog.vue'
import { changeTerms, type Project } from './writes'

// Who is responsible. With fromScheme, the ledger is first filled from the scheme that has passed.
const props = defineProps<{ project: Project; fromScheme?: boolean }>()
const edit = useProjectEdit(
  () => props.project,
  ({ responsible_unit = '', responsible_person = '' }) => ({ responsible_unit, responsible_person }),
)
const { form } = edit

async function store(): Promise<void> {
  const params = { path: { id: props.project.id } }
  const isFilled = edit.record.works.length > 0 || edit.record.total_fen > 0 // by her first press, or by a colleague
  if (props.fromScheme && !isFilled) {
    edit.advance(await want(edit.POST('/api/v1/staff/projects/{id}/fill-ledger', { params })))
  }
  await changeTerms(edit, form)
}
</script>

<template>
  <StepDialog
    :title="fromScheme ? '按方案填写台账' : '责任单位和责任人'"
    :deed="fromScheme ? '填入台账' : '保存'"
    :edit="edit"
    :run="store"
    :completion="project.completion"
    :supplies="fromScheme ? ['works', 'budget', 'responsible'] : ['responsible']"
  >
    <p v-if="fromScheme" class="w">
      把业主表决通过的方案中的改造内容、资金和计划工期填入台账。财政资金先记为县级，以后可以修改。
    </p>
    <label>责任单位<input v-model.trim="form.responsible_unit" required maxlength="100" /></label>
    <label>责任人<input v-model.trim="form.responsible_person" required maxlength="50" /></label>
  </StepDialog>
</template>
