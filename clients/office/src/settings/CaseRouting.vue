<script setup lang="ts">
import { ref } from 'vue'
import { useCounty } from '../api/areas'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import { useEdit } from '../drafts/useEdit'
import FormDialog from '../parts/FormDialog.vue'
import LoadState from '../parts/LoadState.vue'

// Which department handles what residents report, and in how many working days.
type Category = Schema['CategoryBody']
const { data: county } = useCounty()
const categories = useQuery(() => want(api.GET('/api/v1/staff/complaint-categories')))
const chosen = ref<Category>()
const departments = useQuery(async () => (chosen.value ? (await want(api.GET('/api/v1/staff/departments'))).items : []))
const nameDepartment = (code: string): string =>
  departments.data.value?.find((department) => department.code === code)?.name ?? '其他部门'
const edit = useEdit(
  () => chosen.value,
  (category) => ({
    label: category.label,
    department: category.department.code,
    co: category.co.map(({ code }) => code),
    resolve_working_days: category.resolve_working_days,
    complex_working_days: category.complex_working_days,
    extension_working_days: category.extension_working_days,
    closes: category.closes_minutes ? new Date(category.closes_minutes * 60_000).toISOString().slice(11, 16) : '',
  }),
  {
    labels: {
      department: '主办',
      co: '协办',
      resolve_working_days: '几个工作日办结',
      complex_working_days: '复杂事项期限',
      extension_working_days: '最长延期',
      closes: '改从下一个工作日起算的时间',
    },
    values: { department: nameDepartment, co: (codes: string[]): string => codes.map(nameDepartment).join('、') },
  },
)
const { form } = edit

function open(category: Category): void {
  chosen.value = category
  edit.open()
}
async function store(): Promise<void> {
  const { closes, ...fields } = form
  const [hours = 0, minutes = 0] = closes.split(':').map(Number)
  const params = { path: { code: edit.record.code } }
  const body = { ...fields, closes_minutes: hours * 60 + minutes }
  await want(edit.PUT('/api/v1/staff/complaint-categories/{code}', { params, body }))
  await categories.refresh()
}
</script>

<template>
  <section class="card">
    <h2>投诉分派规则 <small v-if="county">从改的当天起，对新的投诉有效；{{ county.edits_shared ? '街道另有设置的，以街道的为准' : '修改只影响本街道' }}</small></h2>
    <LoadState :data="categories.data.value" :failed="categories.failed.value" @again="categories.refresh">
      <table class="t tight">
        <thead><tr><th>事项</th><th>主办</th><th>协办</th><th class="n">办结（工作日）</th><td /></tr></thead>
        <tbody>
          <tr v-for="c in categories.data.value!.items" :key="c.code">
            <td>{{ c.label }}</td><td>{{ c.department.name }}</td><td class="soft">{{ c.co.map((d) => d.name).join('、') }}</td><td class="n">{{ c.resolve_working_days }}</td>
            <td class="n"><button class="link" :aria-label="'修改' + c.label" @click="open(c)">修改</button></td>
          </tr>
        </tbody>
      </table>
    </LoadState>
    <FormDialog v-if="chosen" :title="chosen.label" deed="保存" :edit="edit" :keep="form" :keep-for="chosen.code" :run="store" @close="chosen = undefined">
      <label class="w">名称<input v-model="form.label" required maxlength="50" :readonly="!county?.edits_shared" /></label>
      <label>主办<select v-model="form.department"><option v-for="d in departments.data.value" :key="d.code" :value="d.code">{{ d.name }}</option></select></label>
      <label>几个工作日办结<input v-model.number="form.resolve_working_days" type="number" min="1" max="60" required /></label>
      <label>复杂事项期限（工作日）<input v-model.number="form.complex_working_days" type="number" min="1" max="90" required /></label>
      <label>最长延期（工作日）<input v-model.number="form.extension_working_days" type="number" min="1" max="30" required /></label>
      <label class="w">此时间后收到的，从下一个工作日起算（选填）<input v-model="form.closes" type="time" /></label>
      <details class="w">
        <summary>协办 {{ form.co.length }} 个部门</summary>
        <p class="ticks"><label v-for="d in departments.data.value" :key="d.code"><input v-model="form.co" type="checkbox" :value="d.code" /> {{ d.name }}</label></p>
      </details>
    </FormDialog>
  </section>
</template>
