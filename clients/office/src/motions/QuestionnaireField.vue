<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '../api/action'
import { api, want } from '../api/client'
import { pageTurn } from '../drafts/versions'
import ActionNote from '../parts/ActionNote.vue'
import DeedDialog from '../parts/DeedDialog.vue'
import { attachWishes } from '../surveys/wishes'
import type { Draft } from './draft'

// Whether a poll's draft carries the questionnaire. That is part of the draft's version, so the page is loaded again.
const props = defineProps<{ draft: Draft; surveyId?: string; store: () => Promise<string>; disabled: boolean }>()
const isRemoving = ref(false)

const attach = useAction(async () => {
  const id = await props.store()
  if (!id) return
  await attachWishes(id, props.draft)
  pageTurn.value++
})

async function remove(): Promise<void> {
  if (!(await props.store())) return
  const params = { path: { id: props.surveyId! } }
  await want(api.GET('/api/v1/staff/surveys/{id}', { params })) // its version follows the poll's days
  await want(api.DELETE('/api/v1/staff/surveys/{id}', { params }))
  pageTurn.value++
}
</script>

<template>
  <div class="w ticks">
    <label>
      <input
        type="checkbox"
        :checked="!!surveyId || attach.busy.value"
        :disabled="disabled || attach.busy.value"
        @click.prevent="surveyId ? (isRemoving = true) : attach.run()"
      />
      附入户调查问卷
    </label>
    <ActionNote :refused="attach.refused.value" />
    <DeedDialog
      v-if="isRemoving"
      title="不附问卷？"
      deed="删除问卷"
      stay="保留"
      :run="remove"
      @close="isRemoving = false"
    >
      <p>所附问卷的草稿将被删除，征询表只问是否同意。</p>
    </DeedDialog>
  </div>
</template>
