<script lang="ts">
export const NO_COMMUNITY = '-'
</script>

<script setup lang="ts">
import { ref, watch } from 'vue'

// Asks which community a new estate belongs to: a stored one, a new one, or none yet.
const props = defineProps<{ estate: string; communities: string[] }>()
const community = defineModel<string>({ default: '' })
const OTHER = '+'
const isListed = ['', NO_COMMUNITY, ...props.communities].includes(community.value)
const chosen = ref(isListed ? community.value : OTHER)
watch(chosen, (value) => (community.value = value === OTHER ? '' : value))
</script>

<template>
  <div>
    <label>
      {{ estate }}属于哪个社区
      <select v-model="chosen" required>
        <option value="" disabled>请选择</option>
        <option v-for="name in communities" :key="name">{{ name }}</option>
        <option :value="OTHER">增加一个社区</option>
        <option :value="NO_COMMUNITY">暂不划入（社区账号看不到）</option>
      </select>
    </label>
    <label v-if="chosen === OTHER">新社区的名称<input v-model.trim="community" required maxlength="30" /></label>
  </div>
</template>
