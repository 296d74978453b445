<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
import { api, want, type Schema } from '../api/client'
import { uploadFiles } from '../api/files'
import FileField from '../parts/FileField.vue'
import FileLinks from '../parts/FileLinks.vue'
import FormDialog from '../parts/FormDialog.vue'
import { dateOf } from '../words'

type Step = Schema['LiftStepBody']
const props = defineProps<{ id: string; steps: Step[] }>()
const emit = defineEmits<{ changed: [] }>()
const params = { path: { id: props.id } }
const TAGS = { done: ['done', '办结'], under_way: ['wait', '在办'], waiting: ['none', '待办'] } as const
const done = computed(() => props.steps.filter((s) => s.status === 'done').length)
const all = ref(false)
const shown = computed(() => props.steps.filter((s) => all.value || s.status !== 'done'))

const chosen = ref<Step>()
const form = reactive({ begun_on: '', done_on: '', note: '' })
const files = ref<File[]>([])
function open(step: Step) {
  chosen.value = step
  files.value = []
  Object.assign(form, { begun_on: step.begun_on ?? dateOf(), done_on: step.done_on ?? '', note: step.note ?? '' })
}
async function store() {
  const { begun_on, done_on, note } = form
  const file_ids = [...chosen.value!.file_ids, ...(await uploadFiles(files.value))]
  const body = { ...(begun_on && { begun_on }), ...(done_on && { done_on }), ...(note && { note }), file_ids }
  await want(api.PUT('/api/v1/staff/lift-plans/{id}/steps/{step}', { params: { path: { ...params.path, step: chosen.value!.step } }, body }))
  emit('changed')
}
</script>

<template>
  <section class="card">
    <h2>办理进度 <small>{{ steps.length }} 步，已完成 {{ done }} 步</small><button v-if="done" class="link every" @click="all = !all">{{ all ? '仅显示未完成' : '全部步骤' }}</button></h2>
    <ul class="checks">
      <li v-for="s in shown" :key="s.step">
        <span class="tag" :class="TAGS[s.status][0]">{{ TAGS[s.status][1] }}</span><span>{{ s.name }} <FileLinks :paths="s.file_ids.map((file) => `/api/v1/staff/lift-plans/${id}/steps/${s.step}/files/${file}`)" words="查看材料" /><small>{{ s.unmet.map((u) => u.why).join('；') }}</small></span>
        <span class="soft">{{ s.department }} <button class="link" :aria-label="'登记：' + s.name" @click="open(s)">登记</button></span>
      </li>
    </ul>
    <FormDialog v-if="chosen" :title="chosen.name" deed="保存" :run="store" @close="chosen = undefined">
      <label>开始办理<input v-model="form.begun_on" type="date" /></label>
      <label>办结<input v-model="form.done_on" type="date" /></label>
      <label class="w">说明<input v-model="form.note" maxlength="500" /></label>
      <FileField v-model="files" class="w" label="图纸、批文、材料（照片或者 PDF）" />
    </FormDialog>
  </section>
</template>

<style scoped>
.every { margin-left: auto; font-size: 13px; font-weight: 400; }
</style>
