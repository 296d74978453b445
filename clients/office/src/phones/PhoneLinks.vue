<script setup lang="ts">
import DownloadButton from '../parts/DownloadButton.vue'
import { loadPhoneSheet, mayCollectNumbers } from './sheet'

// The two acts of 上门登记电话: printing the sheet, and typing it.
defineProps<{ estateId: string; building?: string; unit?: string }>()
</script>

<template>
  <span v-if="mayCollectNumbers()" class="phone-links">
    <DownloadButton class="link" name="上门登记电话.pdf" :load="() => loadPhoneSheet(estateId, { building, unit })">
      打印电话登记表
    </DownloadButton>
    <RouterLink :to="`/estates/${estateId}/phones`">录入电话</RouterLink>
  </span>
</template>

<style scoped>
.phone-links {
  display: inline-flex;
  flex-wrap: wrap;
  align-items: baseline;
  gap: 0 14px;
}
.phone-links :deep(.link),
a {
  margin: 0;
  color: var(--brand);
  font-size: inherit;
  white-space: nowrap;
}
</style>
