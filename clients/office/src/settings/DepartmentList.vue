<script setup lang="ts">
import { computed, ref } from 'vue'
import { useCounty } from '../api/areas'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import { session } from '../api/session'
import { useEdit, writeNew } from '../drafts/useEdit'
import DeedButton from '../parts/DeedButton.vue'
import FormDialog from '../parts/FormDialog.vue'
import LoadState from '../parts/LoadState.vue'

type Department = Pick<Schema['ComplaintsKnownDepartment'], 'code'> & Partial<Schema['ComplaintsDepartmentChange']>
const { data: county } = useCounty()
const editsShared = computed((): boolean => !!county.value?.edits_shared)
const seesContacts = session.member!.rights.includes('complaints.read')
// The office of a street is the street's own; the other departments are the county's.
const mayEdit = (code: string) => (code === 'street' ? session.member!.area.length > 6 : editsShared.value)
const departments = useQuery(() => want(api.GET('/api/v1/staff/departments')))
const asked = ref<'' | 'new' | 'change'>('')
const edit = useEdit(
  () => undefined as Department | undefined,
  ({ name = '', clause = '', contact_name = '', contact_phone = '' }) => ({
    name,
    clause,
    contact_name,
    contact_phone,
  }),
  { labels: { clause: '职责', contact_name: '联系人', contact_phone: '电话' } },
)
const { form } = edit

function open(department?: Department): void {
  edit.open(department ?? { code: 'dept_' + Date.now().toString(36) })
  asked.value = department ? 'change' : 'new'
}
async function store(): Promise<void> {
  const request = { params: { path: { code: edit.record.code } }, body: form }
  if (asked.value === 'new') await want(writeNew.PUT('/api/v1/staff/departments/{code}', request))
  else await want(edit.PUT('/api/v1/staff/departments/{code}', request))
  await departments.refresh()
}
async function retire(code: string) {
  await want(api.DELETE('/api/v1/staff/departments/{code}', { params: { path: { code } } }))
  await departments.refresh()
}
</script>

<template>
  <section class="card">
    <h2>部门 <small>谁办理投诉，依据职责的哪一条</small></h2>
    <LoadState :data="departments.data.value" :failed="departments.failed.value" @again="departments.refresh">
      <table class="t tight">
        <thead><tr><th>部门</th><th>联系人</th><th>职责</th><td /></tr></thead>
        <tbody>
          <tr v-for="d in departments.data.value!.items" :key="d.code">
            <td>{{ d.name }}</td><td class="who-to-call">{{ [d.contact_name, d.contact_phone].filter(Boolean).join(' ') || (seesContacts ? '没有填写' : '不向管理员显示') }}</td><td class="soft"><span class="clause" :title="d.clause">{{ d.clause }}</span></td>
            <td class="n deeds">
              <button v-if="mayEdit(d.code)" class="link" :aria-label="'修改' + d.name" @click="open(d)">修改</button>
              <DeedButton v-if="editsShared && d.code !== 'street'" class="link" words="停用" :title="`停用${d.name}？`" :aria-label="'停用' + d.name" :run="() => retire(d.code)">
                停用后不能再向它派单，它的账号不能再登录，它主办的事项和要求重办的诉求改由街道办理。已办结的诉求和已确定的考核保留原名称。
              </DeedButton>
            </td>
          </tr>
        </tbody>
      </table>
    </LoadState>
    <p v-if="editsShared" class="ends"><button @click="open()">增加部门</button></p>
    <p v-else-if="county" class="hint">部门各街道共用，由县级管理员增加、修改和停用。</p>
    <FormDialog
      v-if="asked"
      :title="asked === 'new' ? '增加部门' : edit.record.name!"
      deed="保存"
      :edit="edit"
      :keep="form"
      :keep-for="asked === 'new' ? '' : edit.record.code"
      :run="store"
      @close="asked = ''"
    >
      <label>名称<input v-model="form.name" required maxlength="100" /></label>
      <label>联系人<input v-model="form.contact_name" maxlength="50" /></label>
      <label>电话<input v-model="form.contact_phone" inputmode="tel" maxlength="40" /></label>
      <p v-if="!seesContacts" class="hint w">联系人和电话都不填的，保留原有内容。</p>
      <label class="w">职责，照文件写<textarea v-model="form.clause" rows="4" maxlength="1000" /></label>
    </FormDialog>
  </section>
</template>

<style scoped>
.deeds { white-space: nowrap; }
.deeds > :deep(.link + .link) { margin-left: 14px; }
.who-to-call { white-space: nowrap; }
.clause { display: -webkit-box; -webkit-line-clamp: 2; -webkit-box-orient: vertical; overflow: hidden; }
</style>
