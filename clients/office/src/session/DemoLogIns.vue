<script setup lang="ts">
import { ref } from 'vue'
import { useRouter } from 'vue-router'
import { useAction } from '../api/action'
import { CODES } from '../words'
import { logIn } from './reopen'

// Only `gongdi demo` answers this address: its accounts, to be used by one click.
interface Account { role: string; username: string; password: string }
const accounts = ref<Account[]>([])
const enter = useAction((account: Account) => logIn(account.username, account.password, ''))
const poll = ref('')
const router = useRouter()
const emit = defineEmits<{ found: [] }>()

async function tryOut() {
  await router.push('/motions/' + poll.value)
  await enter.run(accounts.value.find((a) => a.role === 'street')!)
}

async function ask() {
  const answer = await fetch('/_demo/logins').catch(() => undefined)
  if (!answer?.ok) return
  const { staff, trial } = await answer.json()
  accounts.value = staff
  poll.value = trial.motion_id
  emit('found')
  const wanted = new URLSearchParams(location.search).get('demo')
  const account = accounts.value.find((a) => a.username === `demo-${wanted}`)
  if (!account) return
  history.replaceState(null, '', '/office/' + location.hash) // logging out does not log in again
  await enter.run(account)
}
void ask()
</script>

<template>
  <section v-if="accounts.length" class="card">
    <h2>演示：点一下就登录</h2>
    <button class="go" :disabled="enter.busy.value" @click="tryOut">试一试：看一次意愿征询</button>
    <div class="hint">请同时打开<a href="/phone/" target="_blank">手机页面</a>，答完回来，门牌就变绿。<br />也可以任选一个角色：</div>
    <p><button v-for="a in accounts" :key="a.username" :disabled="enter.busy.value" @click="enter.run(a)">{{ a.username === 'demo-colleague' ? '复核的同事' : CODES.role[a.role] }}</button></p>
    <p v-if="enter.refused.value" class="late" role="alert">{{ enter.refused.value.message }}</p>
  </section>
</template>

<style scoped>
.card { width: min(380px, 100vw - 52px); }
.go { width: 100%; padding: 10px; font-size: 16px; }
.hint { margin: 10px 0; }
a { text-decoration: underline; }
p { display: flex; flex-wrap: wrap; gap: 8px; }
</style>
