<script setup lang="ts">
import { computed, ref } from 'vue'
import { want, type Schema } from '../api/client'
import { useEdit } from '../drafts/useEdit'
import ChoiceBar from '../parts/ChoiceBar.vue'
import FormDialog from '../parts/FormDialog.vue'
import OfficialAccountFields from './OfficialAccountFields.vue'
import { loadSite } from './site'
import { officialFormOf, WAYS, type Way } from './wechat'
import WechatFields from './WechatFields.vue'

const props = defineProps<{ status: Schema['StaffSystemStatusBody'] }>()
const emit = defineEmits<{ close: []; saved: [] }>()
const way = ref<Way>(props.status.appid && !props.status.wechat_fixed ? 'mini' : 'official')
// Secrets are never read back, so no conflict shows one.
const edit = useEdit(
  () => props.status,
  ({ form, appid, public_url }) => ({
    official: officialFormOf(form),
    mini: { appid, secret: '', token: '', aes_key: '', public_url },
  }),
  {
    labels: {
      ...WAYS,
      appid: 'AppID',
      secret: 'AppSecret',
      token: '消息推送令牌',
      aes_key: '消息加密密钥',
      public_url: '居民访问地址',
      verify_file: '域名校验文件名',
    },
  },
)
const { official, mini } = edit.form
const isMini = computed(() => way.value === 'mini')
const fixed = computed(() => (isMini.value ? props.status.wechat_fixed : props.status.form.fixed.includes('web_appid')))
const isMoved = computed(() => !!props.status.public_url && edit.form[way.value].public_url !== props.status.public_url)

async function save() {
  if (fixed.value) return
  await (isMini.value
    ? want(edit.PUT('/api/v1/staff/system/wechat', { body: mini }))
    : want(edit.PUT('/api/v1/staff/system/official-account', { body: official })))
  emit('saved')
  await loadSite()
}
</script>

<template>
  <FormDialog
    title="微信接入"
    :deed="fixed ? '关闭' : '测试连接并保存'"
    :edit="edit"
    :run="save"
    @close="$emit('close')"
  >
    <div class="w"><ChoiceBar v-model="way" :choices="WAYS" label="接入方式" /></div>
    <p v-if="fixed" class="w">{{ WAYS[way] }}由服务器配置文件指定。</p>
    <template v-else>
      <WechatFields v-if="isMini" :model-value="mini" />
      <OfficialAccountFields v-else :model-value="official" :fixed="status.form.fixed" />
      <p v-if="isMini ? status.appid : status.form.web_appid" class="w hint">
        已保存的密钥和令牌不再显示，保存时以本次填写的内容为准。
      </p>
      <p v-if="isMini && status.appid && mini.appid.trim() !== status.appid" class="w told">
        更换后，原小程序无法登录，已张贴的小程序码须重印。居民须在新的小程序中重新绑定房屋（两者同属一个开放平台账号的除外），已投的票仍然有效。
      </p>
      <p v-if="status.appid && isMoved" class="w told">
        已上传的小程序仍访问原地址。请重新下载代码包并发布，此前不要停用原地址。
      </p>
      <p v-if="edit.overtaken" class="w told">
        同事若改了密钥或令牌，这里看不出来，保存后会被您填的（包括留空的）取代。请先与同事核对。
      </p>
    </template>
  </FormDialog>
</template>
