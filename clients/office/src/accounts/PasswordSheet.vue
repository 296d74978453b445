<script lang="ts">
export interface NewAccount {
  community: string
  name: string
  username: string
  password: string
  waits: boolean // for a second administrator
}
</script>

<script setup lang="ts">
import PrintSheet from '../parts/PrintSheet.vue'

// First passwords on the screen, and on paper as one slip for each person.
defineProps<{ accounts: NewAccount[] }>()
const address = location.origin + '/office/'
const print = (): void => window.print()
</script>

<template>
  <table class="t" aria-label="初始密码">
    <thead>
      <tr>
        <th v-for="heading in ['社区', '姓名', '用户名', '初始密码']" :key="heading">{{ heading }}</th>
      </tr>
    </thead>
    <tbody>
      <tr v-for="account in accounts" :key="account.username">
        <td>{{ account.community }}</td>
        <td>{{ account.name }}<span v-if="account.waits" class="tag wait">待其他管理员确认</span></td>
        <td>{{ account.username }}</td>
        <td class="password">{{ account.password }}</td>
      </tr>
    </tbody>
  </table>
  <p class="told">
    初始密码只显示这一次，请打印或抄下，当面交给本人。遗失的，由管理员在“账号”中重设。
    <button type="button" @click="print">打印初始密码</button>
  </p>
  <PrintSheet>
    <section v-for="account in accounts" :key="account.username" class="slip">
      <h2>共缔账号：{{ account.community }} {{ account.name }}</h2>
      <p>网址：{{ address }}</p>
      <p>用户名：{{ account.username }}</p>
      <p>
        初始密码：<span class="password">{{ account.password }}</span>
      </p>
      <p>密码区分大小写，横线也要输入。首次登录时须修改。</p>
    </section>
  </PrintSheet>
</template>

<style scoped>
.t {
  margin: 12px 0;
}
.password {
  font-family: monospace;
  font-weight: 600;
}
.slip {
  padding: 6mm 0;
  border-bottom: 1px dashed;
  break-inside: avoid;
}
h2 {
  font-size: 1.1em;
}
</style>
