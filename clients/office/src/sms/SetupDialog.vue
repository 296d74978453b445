<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../api/action'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import ActionNote from '../parts/ActionNote.vue'
import DeedButton from '../parts/DeedButton.vue'
import LoadState from '../parts/LoadState.vue'
import ModalDialog from '../parts/ModalDialog.vue'
import { CODES, count } from '../words'
import SettingsForm from './SettingsForm.vue'

// From filing the templates to switching SMS on.
const emit = defineEmits<{ close: []; saved: [] }>()
const { data: setup, failed, refresh } = useQuery(() => want(api.GET('/api/v1/staff/system/sms')))
const isEditing = ref(false)
const phone = ref('')
const otherPhone = ref('')
const hasEntered = computed(() => !!setup.value?.settings.entered?.id)
const tested = computed(() => setup.value?.filings.filter((filing) => filing.kind !== 'entered' || hasEntered.value))

async function reload() {
  await refresh()
  emit('saved')
}
const action = useAction((request: () => Promise<unknown>) => request().finally(reload))
const test = () =>
  want(api.POST('/api/v1/staff/system/sms/test', { body: { phone: phone.value, other_phone: otherPhone.value } }))
const enable = () => want(api.POST('/api/v1/staff/system/sms/enable'))
const disable = () => want(api.POST('/api/v1/staff/system/sms/disable')).then(reload)

function edit() {
  action.refused.value = undefined
  isEditing.value = true
}
</script>

<template>
  <SettingsForm v-if="isEditing && setup" :setup="setup" :saved="reload" @close="isEditing = false" />
  <ModalDialog v-else class="sms-setup" title="短信接入（腾讯云）" @close="$emit('close')">
    <LoadState :data="setup" :failed="failed" @again="refresh">
      <template v-if="setup">
        <p class="told" :class="{ ok: setup.enabled }" role="status">
          短信{{ setup.enabled ? '已启用' : '未启用' }}。本系统各街道共用此账户和签名，每个街道每日最多发送
          {{ count(setup.settings.daily_limit) }} 条。
        </p>
        <h3>1. 在腾讯云申请签名和正文模板，正文照此填写</h3>
        <p v-for="filing in setup.filings" :key="filing.kind">
          <span class="soft">{{ CODES.sms_kind[filing.kind] }}：</span><span class="filing">{{ filing.text }}</span>
        </p>
        <p class="hint">
          录入告知（{{ hasEntered ? '已填写' : '选填，尚未填写' }}）：录入纸质票或电梯签字后，自动发给未绑定的业主。
        </p>
        <p class="hint">
          签名还须在腾讯云完成运营商的<b>签名实名制报备</b>，否则短信即使已受理也收不到。请确认移动、联通、电信均已报备成功。
        </p>
        <h3>2. 填写账户和模板</h3>
        <p>
          {{ setup.missing.length ? `尚未填写${setup.missing.join('、')}。` : `签名：${setup.settings.sign_name}。` }}
          <button class="link" @click="edit">填写设置</button>
        </p>
        <h3>3. 测试并核对</h3>
        <form class="acts" @submit.prevent="action.run(test)">
          <label>接收测试短信的手机号<input v-model="phone" type="tel" autocomplete="off" required /></label>
          <label v-if="hasEntered"
            >接收第三条的号码（每个号码每天默认限收两条）<input
              v-model="otherPhone"
              type="tel"
              autocomplete="off"
              required
          /></label>
          <button :disabled="action.busy.value || setup.missing.length > 0">
            发送{{ hasEntered ? '三' : '两' }}条测试短信
          </button>
        </form>
        <ActionNote :refused="action.refused.value" />
        <template v-if="setup.tested && !action.busy.value">
          <p>腾讯云已受理最近一次测试。手机收到的内容应与下面逐字相同：</p>
          <p v-for="filing in tested" :key="filing.kind" class="soft">{{ filing.test_text }}</p>
        </template>
      </template>
    </LoadState>
    <div class="ends">
      <button @click="$emit('close')">关闭</button>
      <DeedButton v-if="setup?.enabled" words="停用短信" title="停用短信" :run="disable">
        各街道尚未发出的短信将暂停。再次启用前须重新测试。
      </DeedButton>
      <button v-else class="go" :disabled="!setup?.tested || action.busy.value" @click="action.run(enable)">
        已收到且内容一致，启用
      </button>
    </div>
  </ModalDialog>
</template>

<style scoped>
dialog.sms-setup {
  width: min(860px, calc(100vw - 40px));
}
h3 {
  margin: 14px 0 4px;
  font-size: 14px;
}
.filing {
  user-select: all;
}
.acts {
  align-items: end;
  margin-bottom: 8px;
}
</style>
