<script setup lang="ts">
import PageHead from '../parts/PageHead.vue'
import OtherSessions from './OtherSessions.vue'
import PasswordForm from './PasswordForm.vue'
import SecondFactor from './SecondFactor.vue'
</script>

<template>
  <PageHead title="我的账号"><RouterLink class="button" to="/inbox">我的消息</RouterLink></PageHead>
  <div class="cols">
    <PasswordForm><h2>修改密码</h2></PasswordForm>
    <div class="stack"><SecondFactor /><OtherSessions /></div>
  </div>
</template>

<style scoped>
.cols { grid-template-columns: auto minmax(0, 1fr); }
</style>
