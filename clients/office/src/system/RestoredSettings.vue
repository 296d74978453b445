<script setup lang="ts">
import { computed, ref } from 'vue'
import { api, want, type Schema } from '../api/client'
import FormDialog from '../parts/FormDialog.vue'

// Shows where this server's settings differ from those in the restored backup, and offers to keep them.
const props = defineProps<{ differences: Schema['StaffSystemStatusBody']['restored_settings'] }>()
const emit = defineEmits<{ accepted: [] }>()
const isOpen = ref(false)
const KEPT: Record<string, string> = {
  GONGDI_RETENTION_DAYS: '诉求、问卷和消息等个人信息',
  GONGDI_ACCESS_LOG_DAYS: '访问日志',
}
const shorter = computed(() => props.differences.filter((d) => KEPT[d.name] && Number(d.here) < Number(d.backup)))

async function accept(): Promise<void> {
  await want(api.DELETE('/api/v1/staff/system/restored-settings'))
  emit('accepted')
}
</script>

<template>
  <button v-if="differences.length" class="link" @click="isOpen = true">查看差异</button>
  <Teleport v-if="isOpen" to="body">
    <FormDialog title="与原服务器不同的配置" deed="沿用本机配置" :run="accept" @close="isOpen = false">
      <p class="w">
        要改回原来的配置，请安装人员把数据密钥旁 restored-settings.env 的内容加到配置文件末尾，再重启服务。
      </p>
      <table class="t tight w">
        <thead>
          <tr>
            <th>配置项</th>
            <th>原服务器</th>
            <th>本机</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="d in differences" :key="d.name">
            <td class="when">{{ d.name }}</td>
            <td class="value">{{ d.backup || '未填' }}</td>
            <td class="value">{{ d.here || '未填' }}</td>
          </tr>
        </tbody>
      </table>
      <p v-for="d in shorter" :key="d.name" class="w told late">
        沿用后，{{ KEPT[d.name] }}只保存 {{ d.here }} 天（原为 {{ d.backup }} 天），到期的会被清除，不能撤销。
      </p>
      <label class="w confirm"><input type="checkbox" required />以上差异都已核对，不需要改回</label>
    </FormDialog>
  </Teleport>
</template>

<style scoped>
.value {
  min-width: 6em;
  overflow-wrap: anywhere;
}
.confirm {
  display: flex;
  align-items: center;
  gap: 8px;
}
.confirm input {
  width: auto;
}
.told {
  margin: 0;
}
</style>
