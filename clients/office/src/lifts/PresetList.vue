<script setup lang="ts">
import { computed, ref } from 'vue'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import { useEdit } from '../drafts/useEdit'
import DeedButton from '../parts/DeedButton.vue'
import FormDialog from '../parts/FormDialog.vue'
import LoadState from '../parts/LoadState.vue'
import PageHead from '../parts/PageHead.vue'
import { CODES } from '../words'
import FloorTable from './FloorTable.vue'
import type { Sharing } from './terms'

// The street's tables of coefficients, from which a variant may begin.
type Preset = Schema['StaffPresetBody']
const MODES = ['coefficient', 'coefficient_area', 'floor_then_area', 'percent_by_floor'] as const
const presets = useQuery(() => want(api.GET('/api/v1/staff/lift-presets')))
const isOpen = ref(false)
const edit = useEdit(
  () => undefined as Partial<Preset> | undefined,
  ({ name = '', source = '', sharing }) => ({ name, source, sharing: (sharing ?? { mode: 'coefficient' }) as Sharing }),
  { values: { sharing: (sharing: Sharing): string => `${CODES.share_mode[sharing.mode]}：${describe(sharing)}` } },
)
const { form } = edit
const height = ref(7)
const floors = computed(() => Array.from({ length: Math.min(height.value || 0, 60) }, (_, i) => i + 1))
const tableOf = ({ mode, coefficients, percent_bp }: Sharing) =>
  ((mode === 'percent_by_floor' ? percent_bp : coefficients) ?? {}) as Record<string, number>

function open(preset?: Preset): void {
  edit.open(preset ?? {})
  height.value = preset ? Math.max(1, ...Object.keys(tableOf(form.sharing)).map(Number)) : 7
  isOpen.value = true
}
async function store() {
  const { id } = edit.record
  if (id) await want(edit.PUT('/api/v1/staff/lift-presets/{id}', { params: { path: { id } }, body: form }))
  else await want(api.POST('/api/v1/staff/lift-presets', { body: form }))
  await presets.refresh()
}
async function remove(id: string) {
  await want(api.DELETE('/api/v1/staff/lift-presets/{id}', { params: { path: { id } } }))
  await presets.refresh()
}
const describe = (sharing: Sharing) =>
  Object.entries(tableOf(sharing))
    .map(([floor, value]) => `${floor} 层 ${value / 100}${sharing.mode === 'percent_by_floor' ? '%' : ''}`)
    .join('，')
const typed = { form, height }
</script>

<template>
  <PageHead title="常用系数表" lead="编制方案时可以套用。修改或删除不影响已有的方案。">
    <template #crumb><RouterLink to="/lifts">加装电梯</RouterLink></template>
    <button class="go" @click="open()">新增系数表</button>
  </PageHead>
  <section class="card">
    <LoadState :data="presets.data.value" :failed="presets.failed.value" @again="presets.refresh">
      <table class="t">
        <thead>
          <tr>
            <th>名称</th>
            <th>分摊方式</th>
            <th>来源</th>
            <td />
          </tr>
        </thead>
        <tbody>
          <tr v-for="p in presets.data.value!.items" :key="p.id">
            <td>{{ p.name }}</td>
            <td>
              {{ CODES.share_mode[p.sharing.mode] }}<br /><small class="soft">{{ describe(p.sharing) }}</small>
            </td>
            <td class="soft">{{ p.source }}</td>
            <td class="n row-actions">
              <button class="link" :aria-label="'修改：' + p.name" @click="open(p)">修改</button>
              <DeedButton
                class="link"
                words="删除"
                title="删除这张系数表？"
                :aria-label="'删除：' + p.name"
                :run="() => remove(p.id)"
              >
                {{ p.name }}
              </DeedButton>
            </td>
          </tr>
        </tbody>
      </table>
    </LoadState>
  </section>
  <FormDialog
    v-if="isOpen"
    title="常用系数表"
    deed="保存"
    :edit="edit"
    :keep="typed"
    :keep-for="edit.record.id"
    :run="store"
    @close="isOpen = false"
  >
    <label class="w">名称<input v-model="form.name" required maxlength="100" /></label>
    <label>
      分摊方式
      <select v-model="form.sharing.mode">
        <option v-for="mode in MODES" :key="mode" :value="mode">{{ CODES.share_mode[mode] }}</option>
      </select>
    </label>
    <label>层数<input v-model.number="height" type="number" min="1" max="60" required /></label>
    <FloorTable :key="form.sharing.mode" v-model="form.sharing" :floors="floors" />
    <label class="w">来源<input v-model="form.source" required maxlength="500" placeholder="文件名称和文号" /></label>
  </FormDialog>
</template>
