<script setup lang="ts">
import { reactive, ref } from 'vue'
import { loadAreas, useCounty, type Area } from '../api/areas'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import { useEdit } from '../drafts/useEdit'
import DeedButton from '../parts/DeedButton.vue'
import FormButton from '../parts/FormButton.vue'
import LoadState from '../parts/LoadState.vue'
import PageHead from '../parts/PageHead.vue'
import AccountForm from './AccountForm.vue'
import { nextCommunityCode } from './communities'
import CommunityAccounts from './CommunityAccounts.vue'

// The county's streets and their communities.
const areas = useQuery(loadAreas)
const { data: county } = useCounty()
const form = reactive({ code: '', name: '' })
const addedStreet = ref<{ code: string; name: string }>()
const accountsMade = ref(0)
const makingAccount = ref(false)
const staffedStreet = ref<Area>() // whose communities and accounts are being added

/** Suggests the next free code of a community. A street's code is official, so only its start is given. */
function fillBelow(parent: Area) {
  form.code = parent.type === 'street' ? nextCommunityCode(parent.code, areas.data.value ?? []) : parent.code
  form.name = ''
}
function staffCommunities(street: Area): void {
  staffedStreet.value = street
  scrollTo(0, 0) // the form opens above the list
}
async function add() {
  const area = await want(api.POST('/api/v1/staff/areas', { body: { code: form.code.trim(), name: form.name } }))
  if (area.type === 'street') [addedStreet.value, accountsMade.value] = [area, 0]
  await areas.refresh()
}
const renaming = useEdit(
  (): Area | undefined => undefined,
  ({ name }) => ({ name }),
)
async function rename(code: string) {
  await want(renaming.PATCH('/api/v1/staff/areas/{code}', { params: { path: { code } }, body: renaming.form }))
  await areas.refresh()
}
async function adoptCounty() {
  await want(api.POST('/api/v1/staff/county/administrator'))
  location.reload() // the account's area is part of every page
}
</script>

<template>
  <PageHead title="辖区" lead="每个街道只能看到本街道的居民和事项。导入业主名册时，名册中的社区会自动添加。">
    <FormButton
      v-if="areas.data.value?.[0]?.type === 'county'"
      class="go"
      words="增加街道"
      deed="增加"
      :run="add"
      @open="fillBelow(areas.data.value[0])"
    >
      <label>街道（乡镇）名称<input v-model="form.name" required maxlength="30" /></label>
      <label>统计用区划代码（9 位）<input v-model="form.code" required inputmode="numeric" maxlength="9" /></label>
      <p class="hint w">
        代码保存后不能修改，街道不能删除。有两个以上街道时，部门、节假日、备份和微信接入只能由县级管理员修改。
      </p>
    </FormButton>
  </PageHead>
  <section v-if="county?.may_adopt" class="card">
    <h2>尚无县级管理员</h2>
    <p>增加街道须由县级管理员办理。本系统目前只有一个街道，您可以把自己的账号改为{{ county.name }}的管理员。</p>
    <p class="ends">
      <DeedButton words="成为县级管理员" title="成为县级管理员？" :run="adoptCounty">
        此后您可以增加街道，并管理各街道的账号；仍然看不到居民的资料。此操作记入操作记录。
      </DeedButton>
    </p>
  </section>
  <section v-if="addedStreet" class="card" role="status">
    <h2>
      已增加{{ addedStreet.name }} <small v-if="accountsMade">已新建 {{ accountsMade }} 个账号</small>
    </h2>
    <p>请为它新建至少两个街道账号，纸质票和资金须两人核对。街道登录后导入业主名册，并在“设置”中填写电话。</p>
    <p class="ends"><button class="go" @click="makingAccount = true">新建账号</button></p>
    <AccountForm
      v-if="makingAccount"
      :street="addedStreet.code"
      @made="accountsMade++"
      @close="makingAccount = false"
    />
  </section>
  <section v-if="staffedStreet" :key="staffedStreet.code" class="card">
    <h2>{{ staffedStreet.name }}的社区和账号</h2>
    <CommunityAccounts :street="staffedStreet.code" @added="areas.refresh">
      <button type="button" @click="staffedStreet = undefined">关闭</button>
    </CommunityAccounts>
  </section>
  <section class="card">
    <LoadState :data="areas.data.value" :failed="areas.failed.value" @again="areas.refresh">
      <table class="t">
        <thead>
          <tr>
            <th>名称</th>
            <th>区划代码</th>
            <td />
          </tr>
        </thead>
        <tbody>
          <tr v-for="area in areas.data.value" :key="area.code">
            <td :style="{ paddingLeft: area.depth * 24 + 'px' }">
              <component :is="area.type === 'community' ? 'span' : 'strong'">{{ area.name }}</component>
            </td>
            <td class="soft">{{ area.code }}</td>
            <td class="n actions">
              <button
                v-if="area.type === 'street' && !staffedStreet"
                class="link"
                :aria-label="`为${area.name}建立社区和账号`"
                @click="staffCommunities(area)"
              >
                建立社区和账号
              </button>
              <FormButton
                v-if="area.type === 'street'"
                class="link"
                words="增加社区"
                deed="增加"
                :title="`为${area.name}增加社区`"
                :aria-label="`为${area.name}增加社区`"
                :run="add"
                @open="fillBelow(area)"
              >
                <label>社区名称<input v-model="form.name" required maxlength="30" /></label>
                <label
                  >区划代码（12 位）<input v-model="form.code" required inputmode="numeric" maxlength="12"
                /></label>
              </FormButton>
              <FormButton
                class="link"
                words="更名"
                :title="area.name + '更名'"
                :aria-label="area.name + '更名'"
                :edit="renaming"
                :run="() => rename(area.code)"
                @open="renaming.open(area)"
              >
                <label class="w">新名称<input v-model="renaming.form.name" required maxlength="30" /></label>
                <p class="hint w">此后生成的文书使用新名称。已公布表决的召集人和已封存的结果不变。</p>
              </FormButton>
            </td>
          </tr>
        </tbody>
      </table>
    </LoadState>
  </section>
</template>

<style scoped>
.actions :deep(.link) {
  margin-left: 14px;
}
.actions :deep(dialog) {
  text-align: left;
  white-space: normal;
}
</style>
