<script setup lang="ts">
import { ref } from 'vue'
import { want, type Schema } from '../api/client'
import { session } from '../api/session'
import { useEdit } from '../drafts/useEdit'
import EndingButton from '../endings/EndingButton.vue'
import type { EndingFields } from '../endings/endings'
import PostFields from './PostFields.vue'

const props = defineProps<{ account: Schema['IdentityAccount'] }>()
defineEmits<{ done: [] }>()
const edit = useEdit(
  () => props.account,
  ({ name, role, area, department = '' }) => ({ name, role, area, department }),
  {
    labels: { name: '姓名', role: '岗位', area: '辖区', department: '部门' },
    values: {
      area: (code: string): string => post.value?.nameArea(code) ?? '其他辖区',
      department: (code: string): string => post.value?.nameDepartment(code) ?? '其他部门',
    },
  },
)
const { form } = edit
const post = ref<InstanceType<typeof PostFields>>()

async function send({ reason }: EndingFields, dry_run: boolean) {
  const params = { path: { id: props.account.id }, query: { dry_run } }
  const body = { ...form, reason, ...(form.role !== 'department' && { department: '' }) }
  return (await want(edit.PATCH('/api/v1/staff/accounts/{id}', { params, body }))).ending
}
</script>

<template>
  <EndingButton
    class="link"
    words="修改"
    :title="'修改账号：' + account.username"
    :aria-label="'修改：' + account.username"
    :send="send"
    :edit="edit"
    @done="$emit('done')"
  >
    <label class="w">姓名<input v-model="form.name" :required="!!account.name" maxlength="50" /></label>
    <p v-if="account.id === session.member?.id" class="hint w">本人的岗位和辖区须由另一位管理员修改。</p>
    <PostFields v-else ref="post" :model-value="form" :held="edit.record" />
  </EndingButton>
</template>
