<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '../api/action'
import { loadAreas } from '../api/areas'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import { session } from '../api/session'
import EndingList from '../endings/EndingList.vue'
import ActionNote from '../parts/ActionNote.vue'
import DeedDialog from '../parts/DeedDialog.vue'
import LoadState from '../parts/LoadState.vue'
import PageHead from '../parts/PageHead.vue'
import PageTurner from '../parts/PageTurner.vue'
import { CODES, day } from '../words'
import AccountEdit from './AccountEdit.vue'
import AccountForm from './AccountForm.vue'
import PasswordReset from './PasswordReset.vue'

type Account = Schema['IdentityAccount']
const SIZE = 50
const page = ref(1)
const accounts = useQuery(() => want(api.GET('/api/v1/staff/accounts', { params: { query: { page: page.value, page_size: SIZE } } })))
const areas = useQuery(loadAreas)
const nameOf = (code: string) => areas.data.value?.find((a) => a.code === code)?.name
const areaName = (code: string) => (code.length > 9 ? (nameOf(code.slice(0, 9)) ?? '') : '') + (nameOf(code) ?? code)
const chosen = ref<Account>()
const asked = ref<'' | 'new' | 'password' | 'disable' | 'restore' | 'totp'>('')

function ask(what: typeof asked.value, account?: Account) {
  chosen.value = account
  asked.value = what
}
async function done() {
  asked.value = ''
  await accounts.refresh()
}
const confirm = useAction(async (account: Account) => {
  await want(api.POST('/api/v1/staff/accounts/{id}/confirm', { params: { path: { id: account.id } } }))
  await accounts.refresh()
})
async function act(step: 'disable' | 'restore' | 'reset-totp', reason: string) {
  await want(api.POST(`/api/v1/staff/accounts/{id}/${step}`, { params: { path: { id: chosen.value!.id } }, body: { reason } }))
  await accounts.refresh()
}
</script>

<template>
  <PageHead title="账号" lead="人员离岗当天应停用账号。"><button class="go" @click="ask('new')">新建账号</button></PageHead>
  <section class="card">
    <LoadState :data="accounts.data.value" :failed="accounts.failed.value" @again="accounts.refresh">
      <table class="t">
        <thead><tr><th>姓名</th><th>用户名</th><th>岗位</th><th>辖区</th><th>状态</th><td colspan="2" /></tr></thead>
        <tbody>
          <tr v-for="a in accounts.data.value!.items" :key="a.id">
            <td>{{ a.name }}</td><td>{{ a.username }}</td><td>{{ CODES.role[a.role] }}</td><td class="soft">{{ areaName(a.area) }}</td>
            <td>
              <span v-if="a.disabled_at" class="tag none">{{ day(a.disabled_at) }}停用</span>
              <span v-else-if="a.department_retired" class="tag none">部门已停用，不能登录</span>
              <span v-else-if="a.awaits_confirmation" class="tag wait">待其他管理员确认</span>
              <span v-else-if="a.locked_until" class="tag late">输错密码，锁定中</span>
              <span v-else-if="a.password_expired" class="tag wait">密码已到期，登录时更换</span>
              <span v-else-if="a.must_change_password" class="tag wait">未修改初始密码</span>
              <span v-else class="tag done">在用</span>
            </td>
            <td><AccountEdit :account="a" @done="accounts.refresh" /></td>
            <td class="n deeds">
              <button v-if="a.disabled_at" class="link" :aria-label="'恢复：' + a.username" @click="ask('restore', a)">恢复</button>
              <template v-else-if="a.id !== session.member!.id">
                <button v-if="a.awaits_confirmation" class="link" :disabled="confirm.busy.value" :aria-label="'确认账号：' + a.username" @click="confirm.run(a)">确认</button>
                <button class="link" :aria-label="'重设密码：' + a.username" @click="ask('password', a)">重设密码</button>
                <button v-if="a.totp" class="link" :aria-label="'停用动态口令：' + a.username" @click="ask('totp', a)">停用动态口令</button>
                <button class="link" :aria-label="'停用：' + a.username" @click="ask('disable', a)">停用</button>
              </template>
            </td>
          </tr>
        </tbody>
      </table>
      <ActionNote :refused="confirm.refused.value" />
      <PageTurner v-model="page" :total="accounts.data.value!.total" :size="SIZE" unit="个账号" />
    </LoadState>
  </section>
  <EndingList @changed="accounts.refresh" />
  <AccountForm v-if="asked === 'new'" @close="asked = ''" @made="done" />
  <PasswordReset v-if="asked === 'password'" :account="chosen!" @close="asked = ''" @done="done" />
  <DeedDialog v-if="asked === 'disable'" title="停用这个账号？" deed="停用" stay="不停用" reason="停用的原因" :run="(r) => act('disable', r)" @close="asked = ''">
    <p>{{ chosen!.name }}（{{ chosen!.username }}）立即退出登录，且不能再登录。</p>
  </DeedDialog>
  <DeedDialog v-if="asked === 'restore'" title="恢复这个账号？" deed="恢复" stay="不恢复" reason="恢复的原因" :run="(r) => act('restore', r)" @close="asked = ''">
    <p>{{ chosen!.name }}（{{ chosen!.username }}）可以用原来的密码登录。</p>
  </DeedDialog>
  <DeedDialog v-if="asked === 'totp'" title="停用动态口令？" deed="停用动态口令" stay="不停用" reason="停用的原因" :run="(r) => act('reset-totp', r)" @close="asked = ''">
    <p>{{ chosen!.name }}（{{ chosen!.username }}）手机丢了时才用。请先当面确认是本人。</p>
  </DeedDialog>
</template>

<style scoped>
.deeds > * { margin-left: 14px; }
</style>
