<script setup lang="ts">
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import ActionNote from '../parts/ActionNote.vue'
import DeedButton from '../parts/DeedButton.vue'
import { PRACTICE, throwPracticeAway } from './practice'

// The buttons of the practice estate, which the board leaves out. Without such an estate there are none.
const {
  data: estate,
  failed,
  refresh,
} = useQuery(async () => {
  const { items } = await want(api.GET('/api/v1/staff/estates', { params: { query: { q: PRACTICE } } }))
  return items.find(({ name }) => name === PRACTICE) ?? null
})

async function throwAway(): Promise<void> {
  await throwPracticeAway()
  await refresh()
}
</script>

<template>
  <template v-if="estate">
    <RouterLink class="button" :to="'/estates/' + estate.id">进入{{ PRACTICE }}</RouterLink>
    <DeedButton :words="'删除' + PRACTICE" :title="`删除${PRACTICE}？`" :run="throwAway">
      里面的人员均为虚构，不列入进展表。
    </DeedButton>
  </template>
  <ActionNote :refused="failed" />
</template>
