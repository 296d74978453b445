<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import { Refusal } from '../api/refusal'
import FormDialog from '../parts/FormDialog.vue'

// Assigns several accepted cases at once. Those that fail stay in the form, each with its cause.
const emit = defineEmits<{ close: []; assigned: [results: Schema['ComplaintsAssignmentResult'][]] }>()
const waiting = useQuery(async () => {
  const lists = await Promise.all(
    (['accepted', 'returned'] as const).map((status) =>
      want(api.GET('/api/v1/staff/complaints', { params: { query: { status, page_size: 50 } } })),
    ),
  )
  return { items: lists.flatMap((list) => list.items), total: lists.reduce((sum, list) => sum + list.total, 0) }
})
const departments = useQuery(() => want(api.GET('/api/v1/staff/departments')))
const ids = ref<string[]>([])
const form = reactive({ department: '', text: '请按职责办理。' })
const cases = computed<Schema['CaseBody'][]>(() => waiting.data.value?.items ?? [])

async function assign() {
  if (!ids.value.length) throw new Refusal(422, 'invalid_request', '请勾选要派单的投诉。')
  const body = { ids: ids.value, text: form.text, department: form.department || undefined }
  const { items } = await want(api.POST('/api/v1/staff/complaint-assignments', { body }))
  emit('assigned', items)
  const failed = items.filter((item) => item.code)
  if (!failed.length) return
  const causes = failed.map((f) => `${cases.value.find((c) => c.id === f.id)?.number}：${f.detail}`)
  ids.value = []
  await waiting.refresh()
  throw new Refusal(409, 'partly_assigned', `${items.length - failed.length} 件已派单。未派单：${causes.join('；')}`)
}
</script>

<template>
  <FormDialog title="批量派单" deed="派单" :keep="form" :run="assign" @close="$emit('close')">
    <p v-if="waiting.data.value?.total === 0" class="w">没有已受理、待派单的投诉。</p>
    <div class="w ticks">
      <label v-for="c in cases" :key="c.id" class="w">
        <input v-model="ids" type="checkbox" :value="c.id" />
        {{ c.number }} {{ c.estate }} {{ c.gist || c.category_label }} <span class="soft">{{ c.department.name }}</span>
        <span v-if="c.secret" class="tag late">保密</span>
      </label>
    </div>
    <p v-if="cases.some((c) => c.secret)" class="w hint">
      保密件自动隐去认得出的姓名、电话和本人门牌。要先看一遍或修改的，请打开那一件单独派单。
    </p>
    <p v-if="(waiting.data.value?.total ?? 0) > cases.length" class="w hint">
      共 {{ waiting.data.value?.total }} 件，这里是前 {{ cases.length }} 件，派单后显示其余。
    </p>
    <label class="w">
      承办部门
      <select v-model="form.department">
        <option value="">按各件的类别</option>
        <option v-for="d in departments.data.value?.items" :key="d.code" :value="d.code">
          {{ d.name }}{{ d.has_account ? '' : '（没有账号）' }}
        </option>
      </select>
    </label>
    <label class="w">派单意见<textarea v-model="form.text" rows="2" required maxlength="2000" /></label>
  </FormDialog>
</template>
