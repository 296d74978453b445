<script setup lang="ts">
import { computed, watch } from 'vue'
import { useRoute } from 'vue-router'
import CommunityAccounts from '../accounts/CommunityAccounts.vue'
import { useAction } from '../api/action'
import ActionNote from '../parts/ActionNote.vue'
import ChoiceBar from '../parts/ChoiceBar.vue'
import StepBar from '../parts/StepBar.vue'
import BackupFields from './BackupFields.vue'
import OfficialAccountFields from './OfficialAccountFields.vue'
import RecoverySheet from './RecoverySheet.vue'
import SiteFields from './SiteFields.vue'
import TextField from './TextField.vue'
import { STEPS, useSetup } from './useSetup'
import { WAYS } from './wechat'
import WechatFields from './WechatFields.vue'

const setup = useSetup(String(useRoute().query.code ?? ''))
const { step, finished, known, form, areaFixed, wayFixed, skipsWechat, busy, refused } = setup
const testing = useAction(setup.checkWechat)
watch(
  () => form.way,
  () => (testing.done.value = false),
)
const office = computed(() => form.area.county_name + form.area.street_name)
const errorAt = (field: string) => refused.value?.fieldError(field)

const AREA_FIELDS = [
  ['county_name', '县（区）名称'],
  ['county_code', '县级行政区划代码（6 位）'],
  ['street_name', '街道（乡镇）名称'],
  ['street_code', '街道代码（9 位）'],
] as const

const NOTES = [
  [
    ['初始化验证码', '服务器首次启动时显示，请向安装人员索取。仅可使用一次。'],
    ['街道代码', '填写统计用区划代码的前 9 位，其中前 6 位须与县级代码一致。'],
    ['联系方式', '显示在居民端的个人信息处理说明中。'],
    ['主办单位', '一般为县级主管部门。备案号可以取得后在“系统状态”中补填。'],
  ],
  [
    ['须设两名工作人员', '纸质票由一人录入、另一人核对后方可计票。两个账号不得由同一人使用。'],
    ['管理员不办理业务', '不能查看业主信息，也不能核对纸质票。'],
    ['密码', '不少于 10 个字符，含大写字母、小写字母、数字、符号中的至少三种。初始密码须在首次登录时修改。'],
  ],
  [],
  [
    ['接入方式', '政务公众号：居民扫码后在微信内打开网页，不发送微信提醒。小程序须另行审批和备案，可以以后再加。'],
    ['可稍后配置', '跳过后仍可导入名册、发起表决、打印和录入纸质票。'],
    ['未接入期间', '居民不能通过手机投票，也不会收到微信消息。'],
    ['这一步之后', '前四步的内容随即保存，不能再返回。微信配置可在“系统状态”中补充。'],
  ],
  [
    ['前四步已保存', '系统即将执行首次备份，结果可在“系统状态”中查看。'],
    ['社区账号', '只能看到划入本社区的小区。纸质票和资金须两人核对，建议每个社区两个账号。'],
    ['用户名', '由小写字母和数字组成，例如姓名的拼音。'],
    ['可以以后再建', '管理员登录后，在“辖区”中点“建立社区和账号”。'],
  ],
]
</script>

<template>
  <div class="setup">
    <header>
      <b>共缔</b><span>{{ step > 0 ? office : '首次启动' }}</span>
    </header>
    <main v-if="refused?.code === 'setup_done'">
      <section class="card">
        <h1>{{ refused.message }}</h1>
        <p class="ends"><RouterLink to="/" class="button go">前往登录</RouterLink></p>
      </section>
    </main>
    <main v-else>
      <p class="crumb">第 {{ step + 1 }} 步，共 {{ STEPS.length }} 步</p>
      <h1>系统初始化</h1>
      <StepBar :steps="STEPS.map((title, i) => `${i + 1} ${title}`)" :now="step" />
      <div class="two">
        <section v-if="finished" class="card">
          <h2>{{ STEPS[step] }}</h2>
          <CommunityAccounts
            v-slot="{ isFinished }"
            :street="form.area.street_code"
            :as-administrator="setup.asAdministrator"
          >
            <RouterLink to="/" class="button" :class="{ go: isFinished }">
              {{ isFinished ? '前往登录' : '以后再建，前往登录' }}
            </RouterLink>
          </CommunityAccounts>
        </section>
        <form v-else class="card" @submit.prevent="setup.next" @input="refused = undefined">
          <h2>{{ STEPS[step] }}</h2>
          <div v-if="step === 0" class="form">
            <TextField v-model="form.code" label="初始化验证码" required wide :error="errorAt('code')" />
            <TextField
              v-for="[field, label] in AREA_FIELDS"
              :key="field"
              v-model.trim="form.area[field]"
              :label="label"
              required
              :readonly="areaFixed"
              :error="errorAt(`area.${field}`)"
            />
            <p v-if="areaFixed" class="w hint">县和街道由服务器配置文件指定。</p>
            <TextField v-model="form.area.contact" label="联系方式（选填）" maxlength="200" wide />
            <SiteFields v-model="form.site" :fixed="known?.form.fixed ?? []" />
          </div>
          <template v-else-if="step === 1">
            <fieldset v-for="(account, i) in form.accounts" :key="account.title" class="form">
              <legend>{{ account.title }}</legend>
              <TextField v-model="account.name" label="姓名" required :error="errorAt(`accounts[${i}].name`)" />
              <TextField
                v-model="account.username"
                label="用户名"
                required
                :error="errorAt(`accounts[${i}].username`)"
              />
              <TextField
                v-model="account.password"
                :label="i === 0 ? '密码' : '初始密码'"
                type="password"
                autocomplete="new-password"
                required
                :error="errorAt(`accounts[${i}].password`)"
              />
              <TextField
                v-model="account.again"
                label="确认密码"
                type="password"
                autocomplete="new-password"
                required
                :error="errorAt(`accounts[${i}].again`)"
              />
            </fieldset>
          </template>
          <div v-else-if="step === 2" class="form">
            <BackupFields
              v-model="form.backup"
              :office="office"
              :folder-fixed="!!known?.folder_fixed"
              :check-folder="setup.checkFolder"
              :refused="refused"
            />
          </div>
          <div v-else class="form">
            <div class="w"><ChoiceBar v-model="form.way" :choices="WAYS" label="接入方式" /></div>
            <p v-if="wayFixed" class="w">{{ WAYS[form.way] }}已由服务器配置文件指定，无需填写。</p>
            <WechatFields v-else-if="form.way === 'mini'" v-model="form.wechat" :refused="refused" />
            <OfficialAccountFields v-else v-model="form.official" :fixed="known?.form.fixed ?? []" :refused="refused" />
            <p v-if="!wayFixed" class="w">
              <button type="button" :disabled="testing.busy.value" @click="testing.run()">测试连接</button>
            </p>
            <ActionNote class="w" :refused="testing.refused.value" :done="testing.done.value">连接正常。</ActionNote>
          </div>
          <p v-if="refused" class="told late" role="alert">{{ refused.message }}</p>
          <p class="ends">
            <button v-if="step > 0" type="button" :disabled="busy" @click="setup.back">上一步</button>
            <button
              v-if="step === 3 && !wayFixed"
              type="button"
              :class="{ go: skipsWechat }"
              :disabled="busy"
              @click="setup.skipWechat"
            >
              跳过，下一步
            </button>
            <button v-if="!skipsWechat" class="go" :disabled="busy">
              {{ step === 3 ? '保存，下一步' : '下一步' }}
            </button>
          </p>
        </form>
        <RecoverySheet
          v-if="step === 2"
          :office="office"
          :folder="form.backup.folder"
          :passphrase="form.backup.passphrase"
        />
        <aside v-else class="card">
          <h2>填写说明</h2>
          <dl>
            <template v-for="[term, note] in NOTES[step]" :key="term">
              <dt>{{ term }}</dt>
              <dd>{{ note }}</dd>
            </template>
          </dl>
        </aside>
      </div>
    </main>
    <footer>初始化完成后，本页面不再开放。</footer>
  </div>
</template>

<style scoped>
.setup {
  display: grid;
  grid-template-rows: auto 1fr auto;
  min-height: 100vh;
}
.setup > header {
  display: flex;
  align-items: baseline;
  gap: 14px;
  padding: 14px 26px;
  background: var(--brand-deep);
}
.setup > header {
  color: #dcebe9;
}
.setup > header b {
  font-size: 20px;
  letter-spacing: 2px;
  color: #fff;
}
.setup > footer {
  padding: 18px;
  color: var(--ink-2);
  font-size: 13px;
  text-align: center;
}
main {
  width: min(1092px, 100%);
  margin: 0 auto;
}
.two {
  align-items: start;
}
fieldset.form {
  grid-template-columns: repeat(4, 1fr);
  min-width: 0;
  margin: 12px 0 0;
  padding: 0;
  border: 0;
}
legend,
dt {
  padding: 0;
  font-weight: 600;
}
dd {
  margin: 0 0 10px;
  color: var(--ink-2);
}
form > .told {
  margin-top: 12px;
}
</style>
