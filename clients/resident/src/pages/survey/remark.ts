// What a resident wrote in a survey may name a danger, and nobody reads a survey at once.
import { computed, ref } from 'vue'
import { findWaiting } from '../../api/write'
import { go } from '../../platform/navigate'
import { listPlaces, type Place } from '../../report/place'
import { useReading } from '../../report/reading'
import { readSeenHome } from '../../use/home'
import { report } from '../../use/report'
import type { Answers, Question } from '../../words/form'

const longestReport = 2000

/** useRemark has the server read a form's written answers. No answer waits for that. */
export function useRemark() {
  const text = ref('')
  const place = ref<Place>()
  const area = () => ({ estate_id: place.value?.estate_id })
  const { reading, read } = useReading(() => text.value, area)
  const isUnread = computed(() => !!text.value && !reading.value)
  const danger = computed(() => {
    if (!reading.value?.danger) return undefined
    return { kind: reading.value.danger, numbers: reading.value.emergency_numbers, estate: place.value?.estate_id }
  })

  function note(questions: Question[], answers: Answers, propertyId?: string): void {
    const home = readSeenHome()?.homes.find((h) => h.property_id === propertyId)
    place.value = home && listPlaces([home])[0]
    const written = questions.filter((q) => q.type === 'text' && answers[q.code]).map((q) => answers[q.code])
    text.value = written.join('\n').slice(0, longestReport)
    void read()
  }

  function forget(): void {
    text.value = ''
  }

  /** openReport fills in the form for a report, before any words that she had begun there. */
  function openReport(): void {
    if (findWaiting('report')) return void go('report/say') // it says that the earlier one must go first
    if (!report.text.includes(text.value)) report.text = `${text.value}\n${report.text}`.trim().slice(0, longestReport)
    report.at = place.value
    go('report/check')
    forget()
  }

  /** openBlankReport copies no words. In a report under her name they would show which anonymous answer is hers. */
  function openBlankReport(): void {
    if (!findWaiting('report')) report.at = place.value
    go('report/say')
    forget()
  }
  return { isUnread, danger, note, read, forget, openReport, openBlankReport }
}
