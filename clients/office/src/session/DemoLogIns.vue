<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '../api/action'
import { CODES } from '../words'
import { logIn } from './reopen'

// Only `gongdi demo` answers this address: its accounts, to be used by one click.
interface Account { role: string; username: string; password: string }
const accounts = ref<Account[]>([])
const enter = useAction((account: Account) => logIn(account.username, account.password, ''))

async function ask() {
  const answer = await fetch('/_demo/logins').catch(() => undefined)
  if (!answer?.ok) return
  accounts.value = (await answer.json()).staff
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
    <p><button v-for="a in accounts" :key="a.username" :disabled="enter.busy.value" @click="enter.run(a)">{{ a.username === 'demo-colleague' ? '复核的同事' : CODES.role[a.role] }}</button></p>
    <p v-if="enter.refused.value" class="late" role="alert">{{ enter.refused.value.message }}</p>
  </section>
</template>

<style scoped>
.card { width: min(380px, 100vw - 52px); }
p { display: flex; flex-wrap: wrap; gap: 8px; }
</style>
