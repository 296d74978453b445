<script setup lang="ts">
import { useAction } from '../api/action'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import ActionNote from '../parts/ActionNote.vue'
import { PRACTICE, throwPracticeAway } from './practice'
import PracticeButton from './PracticeButton.vue'

// The way to the practice estate, which the board leaves out. isOffered: one can be made here.
defineProps<{ isOffered: boolean }>()
const {
  data: estate,
  failed,
  refresh,
} = useQuery(async () => {
  const { items } = await want(api.GET('/api/v1/staff/estates', { params: { query: { q: PRACTICE } } }))
  return items.find(({ name }) => name === PRACTICE) ?? null
})
const throwAway = useAction(async () => {
  await throwPracticeAway()
  await refresh()
})
</script>

<template>
  <section v-if="estate" class="card practice" :aria-label="PRACTICE">
    <RouterLink class="button" :to="'/estates/' + estate.id">进入{{ PRACTICE }}</RouterLink>
    <span class="soft">人员均为虚构，不列入进展表。</span>
    <button class="link" :disabled="throwAway.busy.value" @click="throwAway.run">删除</button>
  </section>
  <p v-else-if="estate === null && isOffered" class="practice">
    <PracticeButton @made="refresh" />
    <span class="soft">新同事可以拿它练手，里面的人员均为虚构，练完整个删除。</span>
  </p>
  <ActionNote :refused="failed ?? throwAway.refused.value" />
</template>

<style scoped>
.practice {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 12px;
  margin-top: 16px;
}
</style>
