<script setup lang="ts">
import { computed, nextTick, ref } from 'vue'
import { useAction } from '../api/action'
import { logIn } from './reopen'

const props = defineProps<{
  username?: string // given where the same person logs in again
  isSecondary?: boolean // the page has another green button
}>()

const username = ref(props.username ?? '')
const password = ref('')
const totp = ref('')
const asksTotp = ref(false)
const totpField = ref<HTMLInputElement>()
const entry = useAction(() => logIn(username.value, password.value, totp.value))

const refused = computed(() => {
  const why = entry.refused.value
  return why?.code === 'totp_required' && !totp.value ? '' : why?.message
})

async function submit() {
  await entry.run()
  if (entry.refused.value?.code !== 'totp_required') return
  asksTotp.value = true
  await nextTick()
  totpField.value?.focus()
}
</script>

<template>
  <form class="card" @submit.prevent="submit">
    <h1>登录</h1>
    <label>用户名<input v-model="username" autocomplete="username" required :readonly="!!props.username" :autofocus="!props.username" /></label>
    <label>密码<input v-model="password" type="password" autocomplete="current-password" required :autofocus="!!props.username" /></label>
    <label v-if="asksTotp">动态口令<input ref="totpField" v-model="totp" inputmode="numeric" autocomplete="one-time-code" /></label>
    <p v-if="refused" class="late" role="alert">{{ refused }}</p>
    <button :class="{ go: !isSecondary }" :disabled="entry.busy.value">登录</button>
    <slot />
  </form>
</template>

<style scoped>
form { width: min(380px, 100vw - 52px); padding: 26px 32px 24px; display: grid; gap: 14px; }
input { padding: 9px 12px; font-size: 16px; }
.go { border: 0; }
button { padding: 10px; font-size: 16px; }
</style>
