import { ref } from 'vue'
import { api, want, type Schema } from '../api/client'
import type { NoticeDraft } from './kinds'

/** The state of DeadlineQuestion for a publicity notice whose text names another end than its period has. */
export function usePeriodQuestion() {
  const question = ref<Schema['NoticeWarning']>()
  let ignored = ''

  /** Opens the question if there is one to ask, and reports whether it did. */
  async function ask({ title, body, publicity_days }: NoticeDraft): Promise<boolean> {
    if (!publicity_days) return false
    const { warnings } = await want(api.POST('/api/v1/staff/notice-checks', { body: { title, body, publicity_days } }))
    question.value = warnings.find(({ code, message }) => code === 'deadline_differs' && message !== ignored)
    return !!question.value
  }

  function ignore(): void {
    ignored = question.value!.message
    question.value = undefined
  }
  return { question, ask, ignore }
}
