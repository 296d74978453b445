<script setup lang="ts">
import PracticeButton from '../registry/PracticeButton.vue'

// An office without a list yet is led to its first vote.
const STEPS = [
  ['导入名册', '可直接使用社区现有的产权人表格，预览核对后保存。'],
  ['补齐面积', '按不动产权证补填缺失的面积，每套房屋一行。'],
  ['起草表决', '选择小区和事项，系统自动填写问题和日期，并提供手机预览。'],
  ['请业主核对名册', '业主在手机上核对姓名和面积，有误的可提出意见。'],
  ['发布', '通知业主并送达表决票，门牌图显示尚未参与的房屋。'],
] as const
</script>

<template>
  <section class="card">
    <h2>从名册到第一次表决 <small>约需 15 分钟</small></h2>
    <ol>
      <li v-for="[step, words] in STEPS" :key="step"><b>{{ step }}</b><br /><span class="soft">{{ words }}</span></li>
    </ol>
    <p class="acts">
      <RouterLink class="button go" to="/estates/import">导入名册</RouterLink>
      <PracticeButton />
    </p>
    <p class="hint">练习小区里的人员均为虚构，练习结束后可整体删除。</p>
  </section>
</template>

<style scoped>
li { padding: 6px 0; }
</style>
