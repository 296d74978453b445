<script setup lang="ts">
import { computed } from 'vue'
import { useRoute } from 'vue-router'
import { savedOnLeaving } from '../api/draft'
import { unsaved } from './unsaved'
import { openForms } from './useKept'

// Says where the work is that this page no longer shows.
const route = useRoute()
const closed = computed(() =>
  Array.from(unsaved).filter(([name, form]) => form.dialog?.page === route.path && !openForms.has(name)),
)
</script>

<template>
  <p v-for="[name, form] in closed" :key="name" class="told">
    “{{ form.dialog!.title }}”尚未提交，再次打开可以接着填写。
  </p>
  <p v-if="savedOnLeaving.has(route.path)" class="told">
    您刚才写的已存为草稿。<RouterLink :to="savedOnLeaving.get(route.path)!">接着写</RouterLink>
  </p>
</template>

<style scoped>
p {
  margin-bottom: 14px;
}
</style>
