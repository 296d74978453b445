<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useAction } from '../api/action'
import { api, want, type Schema } from '../api/client'
import ActionNote from '../parts/ActionNote.vue'
import PageTurner from '../parts/PageTurner.vue'
import RollQuestion from './RollQuestion.vue'

// Questions of the roll, open or answered. Each press stores an answer, and `recheck` loads the list again.
type Question = Schema['RollQuestion'] & { yes?: boolean }
const props = defineProps<{ estate: string; questions: Question[]; recheck: () => Promise<unknown> }>()

const PAGE_SIZE = 5
const page = ref(1)
const shown = computed(() => props.questions.slice((page.value - 1) * PAGE_SIZE, page.value * PAGE_SIZE))
watch(shown, (rows) => {
  if (!rows.length && page.value > 1) page.value--
})
const groups = computed(() => props.questions.filter((q) => q.kind === 'same_owner' && q.yes === undefined))

const store = useAction(async (answers: Schema['RollAnswer'][]): Promise<void> => {
  const params = { path: { id: props.estate } }
  try {
    await want(api.POST('/api/v1/staff/estates/{id}/roll-answers', { params, body: { answers } }))
  } finally {
    await props.recheck()
  }
})

// The next question moves up under the pointer, so the second click of a double click must not answer it.
function ignoreSecondClick(event: MouseEvent): void {
  if (event.detail > 1 && event.target instanceof HTMLButtonElement) event.stopPropagation()
}

async function denyAll(): Promise<void> {
  await store.run(groups.value.map(({ kind, property_ids }) => ({ kind, property_ids, yes: false })))
}
</script>

<template>
  <p v-if="groups.length" class="all">
    同名或同号的共 {{ groups.length }} 组。
    <button :disabled="store.busy.value" @click="denyAll">都不是同一个人</button>
  </p>
  <ActionNote :refused="store.refused.value" />
  <ul class="questions" @click.capture="ignoreSecondClick">
    <RollQuestion
      v-for="question in shown"
      :key="`${question.kind} ${question.property_ids.join()} ${question.yes}`"
      :question="question"
      :busy="store.busy.value"
      @answer="store.run([$event])"
    />
  </ul>
  <PageTurner
    v-if="questions.length > PAGE_SIZE"
    v-model="page"
    :total="questions.length"
    :size="PAGE_SIZE"
    unit="项"
  />
</template>

<style scoped>
.all {
  margin-bottom: 12px;
}
.questions {
  margin: 0;
  padding: 0;
  list-style: none;
}
</style>
