<script setup lang="ts">
import { computed, ref } from 'vue'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import { session } from '../api/session'
import FormDialog from '../parts/FormDialog.vue'
import LoadState from '../parts/LoadState.vue'
import { useProjectEdit } from './edit'

// 参与部门: who enters the project's progress, papers and acceptance. The street names them.
type Department = Schema['ProjectsDepartment']
const props = defineProps<{ project: Schema['StaffProjectBody'] }>()
const emit = defineEmits<{ changed: [] }>()
const mayAssign = session.member!.rights.includes('projects.assign')
const isOpen = ref(false)
const edit = useProjectEdit(
  () => props.project,
  ({ departments }) => ({ departments: departments.map((d) => d.code) }),
  { departments: (codes: string[]): string => codes.map(nameOf).join('、') },
)
const { form } = edit

const choices = useQuery(async (): Promise<Department[] | undefined> => {
  if (!isOpen.value) return undefined
  const { items } = await want(api.GET('/api/v1/staff/departments'))
  return [...items.filter((d) => d.code !== 'street'), ...props.project.departments.filter((d) => d.retired)]
})
const hasUnnamedParty = computed(
  (): boolean => !!props.project.party && !['street', ...listCodes()].includes(props.project.party),
)
const listCodes = (): string[] => props.project.departments.map((d) => d.code)
const describe = (d: Department): string => d.name + (d.retired ? '（已停用）' : '')
const nameOf = (code: string): string => choices.data.value?.find((d) => d.code === code)?.name ?? '其他部门'

function open(): void {
  edit.open()
  isOpen.value = true
}

async function store(): Promise<void> {
  const params = { path: { id: props.project.id } }
  await want(edit.PUT('/api/v1/staff/projects/{id}/departments', { params, body: form }))
  emit('changed')
}
</script>

<template>
  <section class="card" aria-label="参与部门">
    <h2>参与部门</h2>
    <p v-for="d in project.departments" :key="d.code">{{ describe(d) }}</p>
    <p v-if="!project.departments.length" class="soft">街道尚未指定，材料和验收由街道或社区登记。</p>
    <p v-if="hasUnnamedParty" class="hint">
      代建单位{{ project.party_name }}可以报进度，经街道指定后才能登记材料和验收。
    </p>
    <p v-if="mayAssign" class="ends"><button @click="open">指定参与部门</button></p>
    <FormDialog v-if="isOpen" title="指定参与部门" deed="保存" :edit="edit" :run="store" @close="isOpen = false">
      <div class="w">
        <p class="soft">
          所选部门可在“改造项目”里看到本项目，上传进度和材料、登记验收；不能修改台账，看不到居民姓名。尚无账号的，请管理员开设。
        </p>
        <LoadState :data="choices.data.value" :failed="choices.failed.value" @again="choices.refresh">
          <p class="ticks">
            <label v-for="d in choices.data.value" :key="d.code">
              <input v-model="form.departments" type="checkbox" :value="d.code" /> {{ describe(d) }}
            </label>
          </p>
        </LoadState>
      </div>
    </FormDialog>
  </section>
</template>
