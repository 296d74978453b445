import { reactive, ref } from 'vue'
import { api, want } from '../api/client'
import { Refusal } from '../api/refusal'
import type { Fields } from '../drafts/edits'
import { useKept } from '../drafts/useKept'
import { askedOf, type Answers } from './answers'
import { byNumber } from './blocks'
import { isShortForm, searchDoors, type Door, type RELATIONS, type Survey, type VISITS } from './survey'

const STRAY_KEYS = /^[\d-]{1,10}$/ // a digit too many, or the next door; a mobile number is longer

/** A door is stored only with its answers: otherwise the page would later show how that door once stood. */
function dropUntypedDoor(state: Fields): void {
  if (!Object.keys(state.answers as Answers).length) delete state.chosen
}

/** The paper questionnaire that is being typed, with its door. */
export function usePaper(id: string, readSurvey: () => Survey) {
  const chosen = ref<Door>()
  const answers = reactive<Answers>({})
  const consents = ref<string[]>([])
  const relation = ref<'' | keyof typeof RELATIONS>('')
  const kept = useKept('answers ' + id, { chosen, answers, consents, relation }, { normalize: dropUntypedDoor })
  kept.open()

  const listGiven = () => askedOf(readSurvey().questions, answers).filter((q) => (answers[q.code] ?? '') !== '')
  const paramsOf = (door: Door) => ({ path: { id, property_id: door.property_id } })

  function readForm() {
    const given = listGiven()
    return {
      answers: Object.fromEntries(given.map((q) => [q.code, answers[q.code]!])),
      sensitive_consents: given.filter((q) => q.sensitive).map((q) => q.code), // ticked on the paper
    }
  }

  /** Refuses a paper that is empty, or whose remark is only keys that were meant for something else. */
  function checkTyped(): void {
    const given = listGiven()
    if (!given.length) throw new Refusal(422, '', '一题也没有填，没有录入。')
    const hasStrayKeys = given.some((q) => q.type === 'text' && STRAY_KEYS.test(String(answers[q.code])))
    if (hasStrayKeys && isShortForm(readSurvey().questions))
      throw new Refusal(422, '', '最后一栏只有数字，可能多按或少按了一个键。请对照问卷改正。')
  }

  /** Stores the paper of an anonymous survey, which has no door. */
  async function saveAnonymous(): Promise<void> {
    checkTyped()
    await want(api.POST('/api/v1/staff/surveys/{id}/papers', { params: { path: { id } }, body: readForm() })).catch(
      byNumber(readSurvey().questions),
    )
  }

  /** Stores what came of a visit, and returns the door as it is then. */
  async function save(door: Door, visit: 'answered' | keyof typeof VISITS): Promise<Door> {
    const form = { ...readForm(), relation: relation.value || undefined }
    const late = !!readSurvey().late_until
    const answered = visit === 'answered'
    const request = { params: paramsOf(door), body: { visit, late, ...(answered && form) } }
    const { channel, answered_at } = await want(api.PUT('/api/v1/staff/surveys/{id}/responses/{property_id}', request))
      .catch((error: unknown) => noteOwnersAnswer(door, error))
      .catch(byNumber(readSurvey().questions))
    return { ...door, answered, late, channel, answered_at, final: false, relation: form.relation }
  }

  /** A resident may have answered since the door was read. The form then gives way to the note that says so. */
  async function noteOwnersAnswer(door: Door, error: unknown): Promise<never> {
    if (error instanceof Refusal && error.code === 'owner_has_answered') {
      const { items } = await searchDoors(id, door.estate + door.label)
      chosen.value = items.find((found) => found.property_id === door.property_id) ?? door
    }
    throw error
  }

  /** Fills in what was typed for a door before. The server logs the look. */
  async function loadEarlier(door: Door): Promise<void> {
    const earlier = await want(
      api.GET('/api/v1/staff/surveys/{id}/responses/{property_id}', { params: paramsOf(door) }),
    )
    Object.assign(answers, earlier.answers)
    consents.value = Object.keys(answers)
  }

  function clear(): void {
    for (const code of Object.keys(answers)) delete answers[code]
    consents.value = []
    relation.value = ''
    chosen.value = undefined
    kept.saved()
  }

  return { chosen, answers, consents, relation, kept, listGiven, checkTyped, save, saveAnonymous, loadEarlier, clear }
}
