<script setup lang="ts">
import { onScopeDispose } from 'vue'
import { leave, type StaffMember } from '../api/session'
import ModalDialog from '../parts/ModalDialog.vue'
import LogInForm from './LogInForm.vue'

defineProps<{ member: StaffMember }>()

document.documentElement.classList.add('covered')
onScopeDispose(() => document.documentElement.classList.remove('covered'))
</script>

<template>
  <ModalDialog class="again" stays>
    <LogInForm :username="member.username">
      <p class="hint">登录过期了。再登录一次，您填写的内容还在。</p>
      <p v-if="member.rights.includes('complaints.read')" class="told">重新登录之前，新的险情不会显示在这里。</p>
      <button type="button" class="link" @click="leave">换一个人登录</button>
    </LogInForm>
  </ModalDialog>
</template>

<style scoped>
.again { width: fit-content; padding: 0; border: 0; }
.hint, .told { margin: 0; }
</style>

<style>
/* The page stays in memory with what was typed, but is not shown, printed or read aloud. */
.covered body * { visibility: hidden !important; }
.covered body dialog.again, .covered body dialog.again * { visibility: visible !important; }
</style>
