<script setup lang="ts">
import { ref } from 'vue'
import { allPages, type Schema } from '../api/client'
import type { Result } from './kept'

// What happened at a door: one tap. A later tap corrects it.
const props = defineProps<{ motion: string; home: Schema['DoorsHome']; isPoll?: boolean }>()
defineEmits<{ noted: [result: Result]; close: []; occupancy: []; photo: []; deliver: [] }>()
const DEEDS: [Result, string][] = [['nobody_home', '没人在家'], ['met', '见到人了'], ['left_form', props.isPoll ? '放下征询表' : '放下表决票'], ['refused', '不愿参加']]

const owners = ref('') // only while there is a signal; never kept
const query = { q: props.home.label }
allPages.GET('/api/v1/staff/motions/{id}/voters', { params: { path: { id: props.motion }, query } }).then(
  ({ data }) => (owners.value = data?.items.find((v) => v.voter_id === props.home.voter_id)?.owners_masked ?? ''),
  () => {},
)
</script>

<template>
  <p class="who-is"><b>{{ home.label }}　{{ owners }}</b><button class="link" @click="$emit('close')">关闭</button></p>
  <div class="pair"><button v-for="[result, words] in DEEDS" :key="result" @click="$emit('noted', result)">{{ words }}</button></div>
  <p class="more">
    <button class="link" @click="$emit('deliver')">登记送达</button>
    <button class="link" @click="$emit('photo')">{{ isPoll ? '拍征询表' : '拍纸质票' }}</button><button class="link" @click="$emit('occupancy')">谁在住</button><button class="link" @click="$emit('noted', 'moved')">已经搬走</button>
  </p>
</template>

<style scoped>
p { display: flex; justify-content: space-between; align-items: center; color: var(--ink); }
.link { min-height: 44px; }
.pair { display: grid; grid-template-columns: 1fr 1fr; gap: 10px; }
.pair button { min-height: 64px; border: 2px solid var(--brand); border-radius: 14px; color: var(--brand); font-size: 23px; font-weight: 600; }
</style>
