<script setup lang="ts">
import { computed, ref } from 'vue'
import { api, want } from '../api/client'
import { session } from '../api/session'
import FormDialog from '../parts/FormDialog.vue'

// Stands above every page of a server that was restored as a rehearsal. An administrator can make it the real one.
const mayManage = computed<boolean>(() => session.member?.rights.includes('system.manage') ?? false)
const isOpen = ref<boolean>(false)

async function makeReal(): Promise<void> {
  await want(api.DELETE('/api/v1/staff/system/rehearsal'))
  location.reload()
}
</script>

<template>
  <p v-if="session.member?.rehearsal" class="told late" role="status">
    这是从备份恢复的演练系统，请勿办理正式业务。不发微信提醒、短信和群消息，不删除到期的数据。
    <button v-if="mayManage" class="link" @click="isOpen = true">转为正式使用</button>
  </p>
  <FormDialog v-if="isOpen" title="转为正式使用" deed="确认转为正式使用" :run="makeReal" @close="isOpen = false">
    <p class="w">本系统将接管原服务器的备份位置，开始发送消息，并删除到期的数据和文件。此后不能改回演练。</p>
    <p class="w">演练中录入的内容都会保留，尚未过期的微信提醒和短信随即发出。录入过测试内容的，请安装人员重新恢复。</p>
    <label class="w confirm"><input type="checkbox" required />原服务器已经停用</label>
  </FormDialog>
</template>

<style scoped>
.link {
  color: inherit;
  text-decoration: underline;
}
.confirm {
  display: flex;
  align-items: center;
  gap: 8px;
}
.confirm input {
  width: auto;
}
</style>
