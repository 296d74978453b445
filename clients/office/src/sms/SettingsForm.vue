<script setup lang="ts">
import { want, type Schema } from '../api/client'
import { useEdit } from '../drafts/useEdit'
import FormDialog from '../parts/FormDialog.vue'
import TextField from '../system/TextField.vue'
import { CODES } from '../words'

const props = defineProps<{ setup: Schema['TextingSetup']; saved: () => Promise<void> }>()
defineEmits<{ close: [] }>()
const KINDS = ['notice', 'reminder', 'entered'] as const
// The key is never read back, so no conflict shows it.
const edit = useEdit(
  () => props.setup,
  ({ settings }) => ({ ...settings, entered: settings.entered!, secret_id: '', secret_key: '' }),
  {
    labels: {
      ...CODES.sms_kind,
      secret_id: 'SecretId',
      secret_key: 'SecretKey',
      app_id: '应用 ID',
      sign_name: '短信签名',
      id: '模板 ID',
      text: '正文',
      variable_limit: '每个变量最多字数',
      daily_limit: '每个街道每日最多条数',
    },
    values: { app_id: String },
    others: ({ has_key }) => ({ 密钥: has_key ? '已保存' : '未填写' }),
  },
)
const { form } = edit
const placeholder = props.setup.has_key ? '已保存，不修改请留空' : ''

async function save() {
  await want(edit.PUT('/api/v1/staff/system/sms', { body: form }))
  await props.saved()
}
const keep = { form }
</script>

<template>
  <FormDialog
    class="sms-settings"
    title="短信设置"
    deed="保存"
    :edit="edit"
    :run="save"
    :keep="keep"
    @close="$emit('close')"
  >
    <TextField v-model="form.secret_id" label="SecretId" :placeholder="placeholder" />
    <TextField
      v-model="form.secret_key"
      label="SecretKey"
      type="password"
      autocomplete="new-password"
      :placeholder="placeholder"
    />
    <TextField v-model="form.app_id" label="应用 ID（SDK AppID）" />
    <TextField v-model="form.sign_name" label="短信签名（单位名称，不带括号）" />
    <div v-for="kind in KINDS" :key="kind" class="w sms-template">
      <TextField v-model="form[kind].id" :label="`${CODES.sms_kind[kind]}模板 ID`" />
      <TextField v-model="form[kind].text" :label="`${CODES.sms_kind[kind]}正文`" required />
    </div>
    <label
      >每个变量最多字数（以腾讯云的规定为准）<input
        v-model.number="form.variable_limit"
        type="number"
        min="6"
        max="35"
        required
    /></label>
    <label
      >每个街道每日最多条数（长短信算一条）<input
        v-model.number="form.daily_limit"
        type="number"
        min="1"
        max="100000"
        required
    /></label>
    <p class="w hint">
      正文可用 {小区}、{事项}、{开始日期}、{截止时间}，保存后显示向腾讯云申请的写法。尚未取得的项目可先留空。
      录入告知只能用 {小区} 和 {事项}，不填模板 ID 则不发送。
      <strong v-if="setup.enabled">除每日条数外，修改任何一项都会停用短信，须重新测试。</strong>
    </p>
    <p v-if="edit.overtaken && (form.secret_id || form.secret_key)" class="w told">
      同事若也改了密钥，这里看不出来，保存后改用您填的。请先与同事核对。
    </p>
  </FormDialog>
</template>

<style scoped>
dialog.sms-settings {
  width: min(860px, calc(100vw - 40px));
}
.sms-template {
  display: grid;
  grid-template-columns: 130px 1fr;
  gap: 16px;
}
</style>
