<script setup lang="ts">
import NamesInput from '../parts/NamesInput.vue'
import type { NamesByRole } from './names'

// One field of names for each role.
defineProps<{ roles: Record<string, string>; required?: string[] }>()
const names = defineModel<NamesByRole>({ required: true })
const type = (role: string, text: string) => (names.value = { ...names.value, [role]: text })
</script>

<template>
  <label v-for="(words, role) in roles" :key="role">
    {{ words }}
    <NamesInput
      :model-value="names[role]"
      :required="required?.includes(role)"
      maxlength="1000"
      @update:model-value="type(role, $event)"
    />
  </label>
  <p class="hint w">同一栏有几个人的，姓名之间用“、”隔开。</p>
</template>
