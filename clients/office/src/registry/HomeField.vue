<script setup lang="ts">
import { computed, watch } from 'vue'
import { useQuery } from '../api/query'
import { findHomes, findVoters, type FoundHomes } from './findHomes'

// A home, found by its door; of one estate where that is known. With a motion, the value is the home's voter.
const props = defineProps<{ estateId?: string; motionId?: string; optional?: boolean }>()
const home = defineModel<string>({ required: true })
const words = defineModel<string>('door', { default: '' })
const { data, failed, loading } = useQuery(async (): Promise<FoundHomes | undefined> => {
  const door = words.value.trim()
  const { estateId, motionId } = props
  if (!door) return undefined
  if (motionId === '') return { choices: [], note: '请先选择哪一次表决。' }
  return motionId ? findVoters(door, motionId) : findHomes(door, estateId)
})
const found = computed(() => (loading.value || failed.value ? undefined : data.value))
const note = computed(() => failed.value?.message ?? (home.value ? '' : found.value?.note))
const prompt = computed(() => {
  if (!words.value.trim()) return '先写门牌'
  if (loading.value) return '正在查找'
  return found.value?.choices.length ? '请选择' : '未找到这一户'
})
watch(data, (now, before) => {
  if (!before && now?.choices.some((choice) => choice.id === home.value)) return // restored with its form
  home.value = now?.certainId ?? ''
})
</script>

<template>
  <label
    >门牌<input v-model.lazy="words" :required="!optional" maxlength="60" placeholder="例如：1-1-101" @change="home = ''"
  /></label>
  <label
    >哪一户
    <select v-model="home" :required="!optional || !!words.trim()">
      <option v-if="!home" value="" disabled>{{ prompt }}</option>
      <option v-for="choice in found?.choices" :key="choice.id" :value="choice.id">{{ choice.words }}</option>
    </select>
  </label>
  <p v-if="note" class="w told" role="status">{{ note }}</p>
</template>
