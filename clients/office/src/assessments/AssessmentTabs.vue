<script setup lang="ts">
// What belongs to the assessment of communities and departments.
const PAGES = { '/assessments': '考核', '/assessments/meetings': '联席会议', '/assessments/visits': '督查' }
</script>

<template>
  <nav class="tabs of-page" aria-label="考核与督查">
    <RouterLink v-for="(words, path) in PAGES" :key="path" :to="path" exact-active-class="on">{{ words }}</RouterLink>
  </nav>
</template>
