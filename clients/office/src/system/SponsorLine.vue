<script setup lang="ts">
import { useQuery } from '../api/query'
import { loadSite, site } from './site'

if (!site.value) useQuery(loadSite)
</script>

<template>
  <p v-if="site && Object.values(site).some((value) => value && value !== true)" class="sponsor">
    <span v-if="site.sponsor">主办单位：{{ site.sponsor }}</span>
    <span v-if="site.data_handler">个人信息处理者：{{ site.data_handler }}</span>
    <a v-if="site.icp_filing" href="https://beian.miit.gov.cn/" target="_blank" rel="noopener">{{ site.icp_filing }}</a>
    <a v-if="site.police_filing" href="https://beian.mps.gov.cn/" target="_blank" rel="noopener">
      {{ site.police_filing }}
    </a>
    <span v-if="site.app_filing">{{ site.app_filing }}</span>
  </p>
</template>

<style scoped>
.sponsor {
  display: flex;
  flex-wrap: wrap;
  justify-content: center;
  gap: 2px 16px;
  margin: 16px 0 0;
  color: var(--ink-2);
  font-size: 13px;
}
a {
  color: inherit;
}
@media print {
  .sponsor {
    display: none;
  }
}
</style>
