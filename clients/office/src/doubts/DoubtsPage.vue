<script setup lang="ts">
import { computed } from 'vue'
import { useRoute } from 'vue-router'
import PageHead from '../parts/PageHead.vue'
import DoubtList from './DoubtList.vue'

const route = useRoute()
const onlyOpen = computed(() => !route.query.all)
</script>

<template>
  <PageHead title="待核实" lead="可能不是业主本人意愿的投票、问卷回答、签字和认缴。作废以前仍然有效。">
    <template #crumb><RouterLink to="/today">今日待办</RouterLink></template>
    <RouterLink class="button" :to="{ query: onlyOpen ? { all: 1 } : {} }">
      {{ onlyOpen ? '查看全部' : '只看待核实' }}
    </RouterLink>
  </PageHead>
  <DoubtList :key="String(onlyOpen)" :only-open="onlyOpen" />
  <p class="hint">业主当面说“不是我签的”：打开这一户的房屋页面，点“更多 → 登记业主否认”。</p>
</template>
