<script setup lang="ts">
import { ref, watch } from 'vue'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import LoadState from '../parts/LoadState.vue'
import PageTurner from '../parts/PageTurner.vue'

// What residents wrote in answer to one question.
const props = defineProps<{ id: string; question: string }>()
const SIZE = 20
const page = ref(1)
const words = ref('')
watch(words, () => (page.value = 1))
const texts = useQuery(() => {
  const query = { question: props.question, q: words.value.trim(), page: page.value, page_size: SIZE }
  return want(api.GET('/api/v1/staff/surveys/{id}/texts', { params: { path: { id: props.id }, query } }))
})
</script>

<template>
  <label>按关键词查找<input v-model.lazy="words" type="search" maxlength="100" /></label>
  <LoadState :data="texts.data.value" :failed="texts.failed.value" @again="texts.refresh">
    <ul class="queue">
      <li v-for="(answer, i) in texts.data.value!.items" :key="i">
        <span class="text">{{ answer.text }}</span><span class="soft">{{ answer.building }}</span>
      </li>
    </ul>
    <PageTurner v-model="page" :total="texts.data.value!.total" :size="SIZE" />
  </LoadState>
</template>

<style scoped>
.text {
  min-width: 0;
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
</style>
