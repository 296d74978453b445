<script setup lang="ts">
import { reactive } from 'vue'
import { api, want } from '../api/client'
import FormDialog from '../parts/FormDialog.vue'
import PostFields from './PostFields.vue'

type Role = 'street' | 'community' | 'grid' | 'department' | 'county' | 'auditor' | 'admin'
const props = defineProps<{ street?: string }>() // whose first accounts are made
const emit = defineEmits<{ close: []; made: [] }>()
const form = reactive({ name: '', username: '', role: (props.street ? 'street' : '') as Role, area: props.street ?? '', department: '', password: '' })

async function make() {
  const { department, ...rest } = form
  await want(api.POST('/api/v1/staff/accounts', { body: { ...rest, ...(form.role === 'department' && { department }) } }))
  emit('made')
}
</script>

<template>
  <FormDialog title="新建账号" deed="新建" :keep="form" :keep-for="street" :run="make" @close="$emit('close')">
    <label>姓名<input v-model="form.name" required maxlength="50" /></label>
    <label>用户名<input v-model="form.username" required autocomplete="off" /></label>
    <PostFields :model-value="form" />
    <label class="w">第一次登录的密码<input v-model="form.password" required autocomplete="off" /></label>
    <p class="hint w">当面告诉本人。第一次登录时要换掉。</p>
  </FormDialog>
</template>
