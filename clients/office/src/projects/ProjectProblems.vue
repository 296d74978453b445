<script setup lang="ts">
import { reactive, ref } from 'vue'
import { useAction } from '../api/action'
import { allPages, api, want } from '../api/client'
import { useQuery } from '../api/query'
import { may } from '../board/board'
import CorrectButton from '../corrections/CorrectButton.vue'
import ActionNote from '../parts/ActionNote.vue'
import DateField from '../parts/DateField.vue'
import FormButton from '../parts/FormButton.vue'
import { onAskedForm } from '../way/errand'
import { day } from '../words'
import { allows, toParams, type Project } from './writes'

// A line for each problem that is still to be mended. 问题整改 adds the mended ones, and the button for a new one.
const props = defineProps<{ project: Project }>()
const params = toParams(props.project)
const showsAll = ref(false)
onAskedForm(['problems'], () => (showsAll.value = true))
const problems = useQuery(async () => {
  if (!props.project.open_problems && !showsAll.value) return []
  const { items } = await want(allPages.GET('/api/v1/staff/projects/{id}/problems', { params }))
  return items.filter((problem) => showsAll.value || !problem.closed_at)
})

const form = reactive({ text: '', owner: '', due_on: '' })
async function add(): Promise<void> {
  await want(api.POST('/api/v1/staff/projects/{id}/problems', { params, body: form }))
  Object.assign(form, { text: '', owner: '', due_on: '' })
}
const close = useAction((problem_id: string) => {
  const request = { params: { path: { ...params.path, problem_id } }, body: { text: '已经整改，现场看过' } }
  return want(api.POST('/api/v1/staff/projects/{id}/problems/{problem_id}/close', request))
})
</script>

<template>
  <div v-for="p in problems.data.value" :key="p.id" class="line">
    <span class="tag" :class="p.closed_at ? 'done' : 'wait'">{{ p.closed_at ? '已整改' : '待整改' }}</span>
    <p>
      {{ p.text }} <span class="soft">{{ day(p.opened_at) }}登记 · {{ p.owner }}，{{ day(p.due_on) }}前改好</span>
    </p>
    <CorrectButton v-if="may('projects.keep')" :id="p.id" of="project-problems" :name="p.text" />
    <button
      v-if="!p.closed_at && may('projects.report')"
      class="link"
      :disabled="close.busy.value"
      @click="close.run(p.id)"
    >
      登记已整改
    </button>
  </div>
  <div v-if="showsAll" class="line">
    <span class="soft">问题整改</span>
    <p class="soft">{{ project.open_problems ? `${project.open_problems} 个待整改` : '没有待整改的问题' }}</p>
    <FormButton v-if="allows(project, 'report')" class="link" words="登记问题" :run="add">
      <label class="w">问题描述<input v-model="form.text" required maxlength="500" /></label>
      <label>整改单位<input v-model="form.owner" required maxlength="100" /></label>
      <DateField v-model="form.due_on" label="完成期限" required />
    </FormButton>
  </div>
  <ActionNote :refused="close.refused.value ?? problems.failed.value" />
</template>
