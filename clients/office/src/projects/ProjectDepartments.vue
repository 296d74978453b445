<script setup lang="ts">
import { computed, ref } from 'vue'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import FormButton from '../parts/FormButton.vue'
import LoadState from '../parts/LoadState.vue'
import { nameDepartment, useProjectEdit } from './edit'

// 参与部门: who enters the project's progress, papers and acceptance. The street names them.
type Department = Schema['ProjectsDepartment']
const props = defineProps<{ project: Schema['StaffProjectBody'] }>()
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
const nameOf = (code: string): string => choices.data.value?.find((d) => d.code === code)?.name ?? '其他部门'

async function store(): Promise<void> {
  const params = { path: { id: props.project.id } }
  await want(edit.PUT('/api/v1/staff/projects/{id}/departments', { params, body: form }))
}
</script>

<template>
  <FormButton words="参与部门" :edit="edit" :run="store" @open="isOpen = true">
    <div class="w">
      <p class="soft">
        所选部门可在“改造项目”里看到本项目，上传进度和材料、登记验收；不能修改台账，看不到居民姓名。尚无账号的，请管理员开设。
      </p>
      <p v-if="hasUnnamedParty" class="hint">代建单位{{ project.party_name }}可以报进度，指定后才能登记材料和验收。</p>
      <LoadState :data="choices.data.value" :failed="choices.failed.value" @again="choices.refresh">
        <p class="ticks">
          <label v-for="d in choices.data.value" :key="d.code">
            <input v-model="form.departments" type="checkbox" :value="d.code" /> {{ nameDepartment(d) }}
          </label>
        </p>
      </LoadState>
    </div>
  </FormButton>
</template>
