<script setup lang="ts">
// A grid worker's second factor, which lets them work outside the office's network.
import SponsorLine from '../system/SponsorLine.vue'
import SecondFactor from './SecondFactor.vue'
</script>

<template>
  <main class="stack">
    <h1>我的账号</h1>
    <p>单位限定了办公网络的，请先在办公网络内启用动态口令，入户时才能使用。</p>
    <SecondFactor />
    <p><RouterLink to="/" class="button">返回我的楼栋</RouterLink></p>
    <SponsorLine />
  </main>
</template>

<style scoped>
main {
  max-width: 560px;
  margin: 0 auto;
  padding: 20px;
}
</style>
