<script setup lang="ts">
import { computed, ref } from 'vue'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import { Refusal } from '../api/refusal'
import { useEdit } from '../drafts/useEdit'
import FormDialog from '../parts/FormDialog.vue'
import LoadState from '../parts/LoadState.vue'
import { CODES } from '../words'

// Whom a resident who reports a danger is told to call first.
type Numbered = Schema['StaffEmergencyNumberBody']
const dangers = CODES.danger as Record<Numbered['danger'], string>
const numbers = useQuery(() => want(api.GET('/api/v1/staff/emergency-numbers')))
const missingFirst = computed((): Numbered[] =>
  [...(numbers.data.value?.items ?? [])].sort((a, b) => Number(!!a.number) - Number(!!b.number)),
)
const asked = ref<'' | 'new' | 'change'>('')
let chosen: Numbered | undefined

const nameOf = ({ danger, label }: Numbered): string => `${dangers[danger]}时的${label.trim()}电话`
const isChosen = (row: Numbered): boolean => !!chosen && nameOf(row) === nameOf(chosen)
// All numbers share one version.
const edit = useEdit(
  () => numbers.data.value,
  ({ items }) => items.find(isChosen) ?? { danger: '' as Numbered['danger'], label: '', number: '' },
  {
    labels: { danger: '险情类型', label: '联系单位', number: '电话' },
    others: ({ items }) =>
      Object.fromEntries(items.filter((row) => !isChosen(row)).map((row) => [nameOf(row), row.number])),
  },
)
const { form } = edit

function open(row?: Numbered): void {
  chosen = row
  edit.open()
  asked.value = row ? 'change' : 'new'
}
async function store(): Promise<void> {
  const twin = !chosen && edit.record.items.find((row) => row.number && nameOf(row) === nameOf(form))
  if (twin) throw new Refusal(409, '', `已有${nameOf(twin)} ${twin.number}。要更换的，请返回，点这一行的“修改”。`)
  await want(edit.PUT('/api/v1/staff/emergency-numbers', { body: form }))
  await numbers.refresh()
}
</script>

<template>
  <section class="card">
    <h2>应急电话 <small>居民报险情时先看到它</small></h2>
    <LoadState :data="numbers.data.value" :failed="numbers.failed.value" @again="numbers.refresh">
      <table class="t tight">
        <tbody>
          <tr v-for="n in missingFirst" :key="n.danger + n.label">
            <td>{{ dangers[n.danger] }}</td><td>{{ n.label }}</td><td><span :class="{ 'tag wait': !n.number }">{{ n.number || '没有填写' }}</span></td>
            <td class="n"><button class="link" :aria-label="'修改' + nameOf(n)" @click="open(n)">修改</button></td>
          </tr>
        </tbody>
      </table>
    </LoadState>
    <p class="ends"><button :disabled="!numbers.data.value" @click="open()">增加电话</button></p>
    <FormDialog v-if="asked" title="应急电话" deed="保存" :edit="edit" :run="store" @close="asked = ''">
      <label class="w">险情类型<select v-model="form.danger" required :disabled="asked === 'change'"><option value="" disabled>请选择</option><option v-for="(words, danger) in dangers" :key="danger" :value="danger">{{ words }}</option></select></label>
      <label>联系单位<input v-model="form.label" required maxlength="100" placeholder="例如：燃气公司" :readonly="asked === 'change'" /></label>
      <label>电话<input v-model="form.number" required inputmode="tel" maxlength="20" /></label>
    </FormDialog>
  </section>
</template>
