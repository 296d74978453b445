<script setup lang="ts">
import { reactive, ref } from 'vue'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import FormDialog from '../parts/FormDialog.vue'
import LoadState from '../parts/LoadState.vue'

// Which department handles what residents report, and in how many working days.
type Category = Schema['CategoryBody']
defineProps<{ editsShared: boolean }>()
const categories = useQuery(() => want(api.GET('/api/v1/staff/complaint-categories')))
const chosen = ref<Category>()
const departments = useQuery(async () => (chosen.value ? (await want(api.GET('/api/v1/staff/departments'))).items : []))
const form = reactive({ label: '', department: '', co: [] as string[], resolve_working_days: 5, complex_working_days: 15, extension_working_days: 5 })
const closes = ref('') // HH:MM

function open(c: Category) {
  chosen.value = c
  Object.assign(form, { label: c.label, department: c.department.code, co: c.co.map((d) => d.code), resolve_working_days: c.resolve_working_days, complex_working_days: c.complex_working_days, extension_working_days: c.extension_working_days })
  closes.value = c.closes_minutes ? new Date(c.closes_minutes * 60_000).toISOString().slice(11, 16) : ''
}
async function store() {
  const [hours = 0, minutes = 0] = closes.value.split(':').map(Number)
  await want(api.PUT('/api/v1/staff/complaint-categories/{code}', { params: { path: { code: chosen.value!.code } }, body: { ...form, closes_minutes: hours * 60 + minutes } }))
  await categories.refresh()
}
const typed = { form, closes }
</script>

<template>
  <section class="card">
    <h2>投诉分派规则 <small>从改的当天起，对新的投诉有效；{{ editsShared ? '街道另有设置的，以街道的为准' : '修改只影响本街道' }}</small></h2>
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
    <FormDialog v-if="chosen" :title="chosen.label" deed="保存" :keep="typed" :keep-for="chosen.code" :run="store" @close="chosen = undefined">
      <label class="w">名称<input v-model="form.label" required maxlength="50" :readonly="!editsShared" /></label>
      <label>主办<select v-model="form.department"><option v-for="d in departments.data.value" :key="d.code" :value="d.code">{{ d.name }}</option></select></label>
      <label>几个工作日办结<input v-model.number="form.resolve_working_days" type="number" min="1" max="60" required /></label>
      <label>复杂事项期限（工作日）<input v-model.number="form.complex_working_days" type="number" min="1" max="90" required /></label>
      <label>最长延期（工作日）<input v-model.number="form.extension_working_days" type="number" min="1" max="30" required /></label>
      <label class="w">此时间后收到的，从下一个工作日起算（选填）<input v-model="closes" type="time" /></label>
      <details class="w">
        <summary>协办 {{ form.co.length }} 个部门</summary>
        <p class="ticks"><label v-for="d in departments.data.value" :key="d.code"><input v-model="form.co" type="checkbox" :value="d.code" /> {{ d.name }}</label></p>
      </details>
    </FormDialog>
  </section>
</template>
