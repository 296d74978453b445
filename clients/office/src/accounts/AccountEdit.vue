<script setup lang="ts">
import { ref } from 'vue'
import { api, want, type Schema } from '../api/client'
import { session } from '../api/session'
import EndingButton from '../endings/EndingButton.vue'
import type { EndingFields } from '../endings/endings'
import PostFields from './PostFields.vue'

const props = defineProps<{ account: Schema['IdentityAccount'] }>()
defineEmits<{ done: [] }>()
const form = ref(readAccount())

function readAccount() {
  const { name, role, area, department = '' } = props.account
  return { name, role, area, department }
}
async function send({ reason }: EndingFields, dry_run: boolean) {
  const params = { path: { id: props.account.id }, query: { dry_run } }
  const body = { ...form.value, reason, ...(form.value.role !== 'department' && { department: '' }) }
  return (await want(api.PATCH('/api/v1/staff/accounts/{id}', { params, body }))).ending
}
</script>

<template>
  <EndingButton
    class="link"
    words="修改"
    :title="'修改账号：' + account.username"
    :aria-label="'修改：' + account.username"
    :send="send"
    @open="form = readAccount()"
    @done="$emit('done')"
  >
    <label class="w">姓名<input v-model="form.name" :required="!!account.name" maxlength="50" /></label>
    <p v-if="account.id === session.member?.id" class="hint w">本人的岗位和辖区须由另一位管理员修改。</p>
    <PostFields v-else :model-value="form" :held="account" />
  </EndingButton>
</template>
