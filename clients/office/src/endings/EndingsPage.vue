<script setup lang="ts">
import { ref } from 'vue'
import PageHead from '../parts/PageHead.vue'
import EndingList from './EndingList.vue'

const onlyOpen = ref(true)
</script>

<template>
  <PageHead title="变更登记" lead="变更在房屋、小区、表决或项目的页面上登记，在这里复核和查阅。">
    <template #crumb><RouterLink to="/estates">小区</RouterLink></template>
    <button type="button" @click="onlyOpen = !onlyOpen">{{ onlyOpen ? '查看全部' : '只看待办' }}</button>
  </PageHead>
  <EndingList :open="onlyOpen" :empty="onlyOpen ? '没有待复核或待处理的变更。' : '尚无变更登记。'" />
</template>
