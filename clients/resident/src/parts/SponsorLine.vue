<script setup lang="ts">
// Who answers for the service, and its filing numbers.
import { computed } from 'vue'
import type { Schema } from '../api/call'

const props = defineProps<{ site: Schema['Site'] }>()
defineOptions({ options: { virtualHost: true } })
const lines = computed(() => {
  const { site } = props
  const sponsor = site.sponsor && `主办单位：${site.sponsor}`
  const handler = site.data_handler && `个人信息处理者：${site.data_handler}`
  return [sponsor, handler, site.icp_filing, site.police_filing, site.app_filing].filter(Boolean)
})
</script>
<template>
  <view v-if="lines.length" class="sponsor">
    <view v-for="line in lines" :key="line" class="small">{{ line }}</view>
  </view>
</template>
<style>
.sponsor {
  margin-top: 20px;
  text-align: center;
}
</style>
