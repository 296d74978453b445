<script setup lang="ts">
import { useBackupWarning } from './status'

// Stands above every page of the administrator and the street while there is no recent backup.
defineProps<{ mayManage: boolean }>()
const { data } = useBackupWarning()
</script>

<template>
  <p v-if="data?.warning" class="told late" role="alert">
    {{ data.warning }}。
    <RouterLink v-if="mayManage" to="/system">前往“系统状态”处理</RouterLink>
    <template v-else>请联系系统管理员。</template>
  </p>
</template>

<style scoped>
a {
  color: inherit;
  text-decoration: underline;
}
</style>
