<script setup lang="ts">
import { api, want } from '../api/client'
import { useQuery } from '../api/query'

// On a server without accounts nobody can log in: the log-in page says what to do instead.
const state = useQuery(() => want(api.GET('/api/v1/public/setup')))
</script>

<template>
  <p v-if="state.data.value?.needed" class="told">
    系统尚未初始化，暂无账号。<RouterLink to="/setup">开始初始化</RouterLink>
  </p>
</template>
