<script setup lang="ts">
import { ref } from 'vue'
import { api, want } from '../api/client'
import { usePolling } from '../api/polling'
import { useQuery } from '../api/query'
import LoadState from '../parts/LoadState.vue'
import PhoneCheckCode from './PhoneCheckCode.vue'
import PhoneCheckList from './PhoneCheckList.vue'
import ScriptErrors from './ScriptErrors.vue'
import { statusVersion } from './status'

defineProps<{ mayManage: boolean }>()
const { data, failed, loading, refresh } = useQuery(() => {
  void statusVersion.value
  return want(api.GET('/api/v1/staff/system/phone-reports'))
})
const isOpen = ref(false)
const isLive = ref(false) // only while a code is valid, so that an unattended session still ends
usePolling(() => isLive.value && !loading.value && refresh(), 2000)
</script>

<template>
  <section class="card" aria-label="手机自检">
    <h2>手机自检 <small>用真实手机检测居民端。结果保留 30 天，显示最近 50 次</small></h2>
    <LoadState :data="data" :failed="failed" @again="refresh">
      <template v-if="data">
        <p v-if="!data.clients.length" class="soft">请先在“微信连接”中配置小程序或公众号，测试号也可以。</p>
        <p v-else-if="!mayManage" class="soft">自检码由系统管理员生成。</p>
        <PhoneCheckCode v-else-if="isOpen" :clients="data.clients" @live="isLive = $event" />
        <p v-else><button @click="isOpen = true">开始自检</button></p>
        <PhoneCheckList v-if="data.checks.length" :checks="data.checks" />
      </template>
    </LoadState>
  </section>
  <ScriptErrors v-if="data" :errors="data.errors" :may-clear="mayManage" @cleared="refresh" />
</template>
