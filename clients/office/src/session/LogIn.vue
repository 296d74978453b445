<script setup lang="ts">
import { ref } from 'vue'
import SetupHint from '../system/SetupHint.vue'
import { site } from '../system/site'
import SponsorLine from '../system/SponsorLine.vue'
import DemoLogIns from './DemoLogIns.vue'
import LogInForm from './LogInForm.vue'

const isDemo = ref(false)
</script>

<template>
  <div class="log-in">
    <header><b>共缔</b><span>老旧小区改造</span></header>
    <main>
      <SetupHint />
      <DemoLogIns @found="isDemo = true" />
      <LogInForm :is-secondary="isDemo">
        <p class="hint">忘记密码，请找系统管理员重设。<br />连续输错 10 次，要等 15 分钟。</p>
      </LogInForm>
    </main>
    <footer>
      <p v-if="site?.mini_program || site?.official_account">业主和居民请用微信扫描单元门或公告上的码。</p>
      <SponsorLine />
    </footer>
  </div>
</template>

<style scoped>
.log-in { display: grid; grid-template-rows: auto 1fr auto; justify-items: center; min-height: 100vh; }
main { align-self: center; }
header {
  justify-self: stretch; display: flex; align-items: baseline; gap: 14px; padding: 14px 26px;
  background: var(--brand-deep); color: #dcebe9;
}
header b { font-size: 20px; letter-spacing: 2px; color: #fff; }
footer { color: var(--ink-2); font-size: 13px; padding: 18px; text-align: center; }
.hint { margin: 0; }
</style>
