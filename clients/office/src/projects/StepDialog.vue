<script setup lang="ts">
import { computed, ref } from 'vue'
import { asRefusal, Refusal } from '../api/refusal'
import type { OpenEdit } from '../drafts/useEdit'
import FormDialog from '../parts/FormDialog.vue'
import { completeStep, type Completion } from './completion'
import { useRequiredMarks } from './required'

// A form that supplies facts to a step. If they are the last that the step awaits, it offers to complete the step.
// The facts are stored first, so a refused completion loses nothing.
const props = defineProps<{
  title: string
  deed: string
  run: () => Promise<string | void> // resolves with a project's id if it has opened that project
  edit?: OpenEdit
  keep?: object
  keepFor?: string
  completion?: Completion
  supplies?: string[] // the codes of the gaps that the form closes, as it is filled in now
}>()
const emit = defineEmits<{ close: []; stored: [] }>()

const isWanted = ref(true)
const isLast = computed((): boolean => {
  const awaits = props.completion?.awaits
  return !!awaits?.length && awaits.every((code) => props.supplies?.includes(code))
})
const pending = ref<Completion>() // the facts are stored, and its completion has failed

function explain(error: unknown): Refusal {
  const { status, code, message, problem } = asRefusal(error)
  const missing = (problem as { missing?: { message: string }[] }).missing?.map((gap) => gap.message)
  return new Refusal(status, code, `未能确认完成：${missing?.join('；') ?? message}`)
}

async function store(): Promise<void> {
  const completes = pending.value ?? (isLast.value && isWanted.value ? props.completion : undefined)
  const openedId = pending.value ? undefined : await props.run()
  const target = completes && { ...completes, project_id: openedId || completes.project_id }
  try {
    if (target) await completeStep(target.project_id, target.step)
  } catch (error) {
    pending.value = target
    throw explain(error)
  } finally {
    emit('stored')
  }
}

const start = ref<HTMLElement>()
useRequiredMarks(() => start.value?.closest('form'))
</script>

<template>
  <FormDialog
    :title="title"
    :deed="pending ? '再次确认' : deed"
    :edit="edit"
    :keep="keep"
    :keep-for="keepFor"
    :run="store"
    @close="$emit('close')"
  >
    <p v-if="pending" class="told ok w" role="status">填写的内容已保存。</p>
    <template v-else>
      <p ref="start" class="legend w soft">带 * 的必须填写。</p>
      <slot />
      <p v-if="isLast" class="ticks told ok w">
        <label class="w"><input v-model="isWanted" type="checkbox" /> 同时{{ completion!.words }}</label>
      </p>
    </template>
  </FormDialog>
</template>

<style scoped>
.legend {
  margin: -12px 0 -6px;
  font-size: 13px;
}
:deep([data-required])::before {
  content: '* ';
  color: var(--brand);
}
.ticks {
  margin: 0;
}
</style>
