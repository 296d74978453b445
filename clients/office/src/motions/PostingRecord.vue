<script setup lang="ts">
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import ActionNote from '../parts/ActionNote.vue'
import type { Motion } from '../polls/poll'
import PostingStep from '../steps/PostingStep.vue'

// Of a cancelled vote's steps only the posting is left, with its photos.
const props = defineProps<{ motion: Motion }>()
const { data: line, failed } = useQuery(async () => {
  const { items } = await want(api.GET('/api/v1/staff/checklists/{id}', { params: { path: { id: props.motion.id } } }))
  return items.find(({ code }) => code === 'post_notice')
})
</script>

<template>
  <ActionNote :refused="failed" />
  <PostingStep v-if="line" :subject="motion" :line="line" :is-opened="false" />
</template>
