<script setup lang="ts">
import { computed, reactive, watch, watchEffect } from 'vue'
import { loadAreas } from '../api/areas'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import FormDialog from '../parts/FormDialog.vue'
import { CODES } from '../words'

type Role = 'street' | 'community' | 'grid' | 'department' | 'county' | 'auditor' | 'admin'
const props = defineProps<{ street?: string }>() // whose first accounts are made
const emit = defineEmits<{ close: []; made: [] }>()
const form = reactive({ name: '', username: '', role: (props.street ? 'street' : 'community') as Role, area: props.street ?? '', department: '', password: '' })

const areas = useQuery(loadAreas)
// Whoever sees residents belongs to one street or community, never to the whole county.
const LEVELS: Partial<Record<Role, string[]>> = { street: ['street'], community: ['street', 'community'], grid: ['street', 'community'] }
const fitting = computed(() => (areas.data.value ?? []).filter((a) => LEVELS[form.role]?.includes(a.type) ?? true))
watchEffect(() => {
  if (!areas.data.value || fitting.value.some((a) => a.code === form.area)) return
  const streets = fitting.value.filter((a) => a.type === 'street')
  form.area = streets.length > 1 ? '' : ((streets[0] ?? fitting.value[0])?.code ?? '')
})
watch(() => form.role, (role) => role === 'county' && (form.area = areas.data.value?.[0]?.code ?? ''))
const departments = useQuery(() => want(api.GET('/api/v1/staff/departments')))
const roles = computed(() => Object.entries(CODES.role) as [Role, string][])

async function make() {
  const { department, ...rest } = form
  await want(api.POST('/api/v1/staff/accounts', { body: { ...rest, ...(form.role === 'department' && { department }) } }))
  emit('made')
}
</script>

<template>
  <FormDialog title="新建账号" deed="新建" :run="make" @close="$emit('close')">
    <label>姓名<input v-model="form.name" required maxlength="50" /></label>
    <label>用户名<input v-model="form.username" required autocomplete="off" /></label>
    <label>岗位<select v-model="form.role"><option v-for="[role, words] in roles" :key="role" :value="role">{{ words }}</option></select></label>
    <label>辖区<select v-model="form.area" required><option value="" disabled>选择辖区</option><option v-for="a in fitting" :key="a.code" :value="a.code">{{ '　'.repeat(a.depth) + a.name }}</option></select></label>
    <label v-if="form.role === 'department'" class="w">部门<select v-model="form.department" required><option value="" disabled>选择部门</option><option v-for="d in departments.data.value?.items" :key="d.code" :value="d.code">{{ d.name }}</option></select></label>
    <label class="w">第一次登录的密码<input v-model="form.password" required autocomplete="off" /></label>
    <p class="hint w">当面告诉本人。第一次登录时要换掉。</p>
  </FormDialog>
</template>
