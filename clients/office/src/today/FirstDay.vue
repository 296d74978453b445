<script setup lang="ts">
import { computed } from 'vue'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import { session } from '../api/session'
import NoEstate from '../registry/NoEstate.vue'
import PracticeButton from '../registry/PracticeButton.vue'

// An office is led from its first list to its first vote or survey.
const imports = session.member!.rights.includes('roster.import')
const { data: day } = useQuery(async () => (imports ? want(api.GET('/api/v1/staff/first-day')) : undefined))
const steps = computed(() => [
  { name: '导入名册', words: '可直接使用社区现有的产权人表格，预览核对后保存。', done: !!day.value?.estate_id },
  { name: '摸底', words: '在小区页面填写建成年份和现状。', done: !!day.value?.surveyed },
  { name: '征询意愿', words: '发布第一次表决或问卷。此后按小区页面的“下一步”办理。', done: false },
])
</script>

<template>
  <section v-if="day && !day.done" class="card">
    <h2>从名册到第一次表决 <small>约需 15 分钟</small></h2>
    <ol>
      <li v-for="step in steps" :key="step.name">
        <b>{{ step.name }}</b><span v-if="step.done" class="tag done">已完成</span> <span class="soft">{{ step.words }}</span>
      </li>
    </ol>
    <p v-if="day.estate_id" class="acts"><RouterLink class="button go" :to="'/estates/' + day.estate_id">进入{{ day.estate }}</RouterLink></p>
    <template v-else>
      <NoEstate v-if="day.unassigned || day.elsewhere" :day="day" />
      <p class="acts">
        <RouterLink class="button" :class="{ go: !day.unassigned }" to="/estates/import">导入名册</RouterLink>
        <RouterLink class="button" to="/estates/outline">没有名册，按楼栋建立</RouterLink>
        <PracticeButton />
      </p>
      <p class="hint">练习小区里的人员均为虚构，练习结束后可整体删除。</p>
    </template>
  </section>
</template>

<style scoped>
.card { margin-bottom: 16px; }
.acts { margin-top: 12px; }
li { padding: 4px 0; }
li .soft { margin-left: 10px; }
</style>
