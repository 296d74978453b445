<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
import { useAction } from '../api/action'
import { loadAreas } from '../api/areas'
import { api, want, type Schema } from '../api/client'
import { asRefusal, Refusal } from '../api/refusal'
import { writeTo } from '../drafts/useEdit'
import ActionNote from '../parts/ActionNote.vue'
import { newPassword, nextCommunityCode } from './communities'
import PasswordSheet, { type NewAccount } from './PasswordSheet.vue'

// Adds a street's communities with their clerks' accounts, and shows the first passwords once.
// asAdministrator: runs the requests where nobody is logged in yet.
const props = defineProps<{ street: string; asAdministrator?: (work: () => Promise<void>) => Promise<void> }>()
const emit = defineEmits<{ added: [] }>()

const blankRow = () => ({
  community: '',
  telephone: '',
  address: '',
  name: '',
  username: '',
  password: newPassword(),
  error: '',
})
type Community = Schema['IdentityDivision']
type Row = ReturnType<typeof blankRow>
const rows = ref<Row[]>([blankRow()])
const communities = reactive(new Set<string>())
const accounts = reactive<NewAccount[]>([])
const isBlank = (row: Row): boolean => !row.community && !row.telephone && !row.address && !row.name && !row.username
/** A community's telephone and address are asked once, in its first row. */
const asksContact = (row: Row): boolean =>
  !row.community ||
  !!row.telephone ||
  !!row.address ||
  rows.value.find((other) => other.community === row.community) === row
const isFinished = computed(() => communities.size > 0 && rows.value.every(isBlank))

async function findOrAddCommunity(name: string): Promise<Community> {
  const areas = await loadAreas()
  const stored = areas.find((a) => a.type === 'community' && a.code.startsWith(props.street) && a.name === name)
  if (stored) return stored
  const code = nextCommunityCode(props.street, areas)
  return want(api.POST('/api/v1/staff/areas', { body: { code, name } }))
}

const shownContacts = new Set<string>()

/** The form does not show what a community has already, so that is shown once before it is replaced. */
async function setContact(area: Community, telephone: string, address: string): Promise<void> {
  const replaced = [
    telephone && telephone !== area.telephone && area.telephone,
    address && address !== area.address && area.address,
  ].filter(Boolean)
  const warning = `${area.name}已经填了“${replaced.join('，')}”。要改为您填的，请再提交一次。`
  if (replaced.length && !shownContacts.has(warning)) {
    shownContacts.add(warning)
    throw new Refusal(409, '', warning)
  }
  const body = { name: area.name, telephone: telephone || area.telephone, address: address || area.address }
  await want(writeTo(area).PATCH('/api/v1/staff/areas/{code}', { params: { path: { code: area.code } }, body }))
}

async function addRow({ community, telephone, address, name, username, password }: Row): Promise<void> {
  const area = await findOrAddCommunity(community)
  if (telephone || address) await setContact(area, telephone, address)
  communities.add(community)
  if (!username) return
  const body = { name, username, password, area: area.code, role: 'community' as const }
  const account = await want(api.POST('/api/v1/staff/accounts', { body }))
  accounts.push({ community, name, password, username: account.username, waits: !!account.awaits_confirmation })
}

/** A row that is refused stays, with the reason. */
async function addRows(): Promise<void> {
  for (const row of rows.value.filter((one) => !isBlank(one))) {
    try {
      await addRow(row)
      rows.value = rows.value.filter((other) => other !== row)
    } catch (error) {
      const refusal = asRefusal(error)
      row.error = refusal.problem.errors?.[0]?.message ?? refusal.message
      if (refusal.fieldError('password')) row.password = newPassword()
    }
  }
  emit('added')
}
const adding = useAction(() => (props.asAdministrator ? props.asAdministrator(addRows) : addRows()))
</script>

<template>
  <p v-if="communities.size" class="told ok" role="status">已建立：{{ [...communities].join('、') }}。</p>
  <PasswordSheet v-if="accounts.length" :accounts="accounts" />
  <form @submit.prevent="adding.run()">
    <fieldset v-for="(row, i) in rows" :key="i" :disabled="adding.busy.value" :aria-label="`第 ${i + 1} 行`">
      <label>
        社区名称
        <input v-model.trim="row.community" :required="!isBlank(row) || rows.every(isBlank)" maxlength="30" />
      </label>
      <label>工作人员姓名<input v-model.trim="row.name" :required="!!row.username" maxlength="50" /></label>
      <label
        >用户名<input v-model.trim="row.username" :required="!!row.name" maxlength="64" autocomplete="off"
      /></label>
      <template v-if="asksContact(row)">
        <label>社区电话（选填）<input v-model.trim="row.telephone" inputmode="tel" maxlength="40" /></label>
        <label class="address">办公地址（选填）<input v-model.trim="row.address" maxlength="100" /></label>
      </template>
      <p v-if="row.error" class="late" role="alert">{{ row.error }}</p>
    </fieldset>
    <p v-if="rows.length" class="hint">
      每人一行，同一社区可以填几行。不填工作人员的，不建账号。初始密码由系统生成。电话和地址会显示在居民的手机上，印在公告和交款通知单上。
    </p>
    <ActionNote :refused="adding.refused.value" />
    <p class="ends">
      <button type="button" :disabled="adding.busy.value" @click="rows.push(blankRow())">再加一行</button>
      <slot :is-finished="isFinished" />
      <button v-if="!isFinished" class="go" :disabled="adding.busy.value">建立社区和账号</button>
    </p>
  </form>
</template>

<style scoped>
fieldset {
  display: grid;
  grid-template-columns: repeat(3, 1fr);
  gap: 4px 16px;
  min-width: 0;
  margin: 12px 0 0;
  padding: 0;
  border: 0;
}
.address {
  grid-column: span 2;
}
fieldset > p {
  grid-column: 1 / -1;
}
</style>
