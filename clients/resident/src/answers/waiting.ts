// A poll or survey as its page reads it through a pending request.
import { computed, ref, watch, type Ref } from 'vue'
import { call, Refused } from '../api/call'
import { replaceBy } from '../platform/navigate'
import { useQuery } from '../use/query'
import { useRequests } from '../use/request'
import type { Ballot, Motion } from '../words/motion'

/** useWaitingAnswer requests nothing until `show`. A page sets `requestId` from its parameter `request`. */
export function useWaitingAnswer(kind: 'motion' | 'survey', id: Ref<string>) {
  const requestId = ref('')
  const requests = useRequests()
  const name = () => `answer.${requestId.value}.${id.value}`
  const answer = useQuery(name, () => {
    const query = kind === 'motion' ? { motion_id: id.value } : { survey_id: id.value }
    return call('get', '/api/v1/me/bindings/{id}/answer', { path: { id: requestId.value }, query })
  })
  const request = computed(() => requests.data.value?.find((b) => b.id === requestId.value && b.status === 'pending'))
  const failed = computed(() => requests.failed.value ?? answer.failed.value)
  const matter = computed(() => (request.value && !(failed.value instanceof Refused) ? answer.data.value : undefined))

  /** motion is the poll with a ballot for her home. The ballot has no voter, because she cannot read the roll. */
  const motion = computed((): Motion | undefined => {
    if (!request.value || !matter.value?.motion) return undefined
    const { property_id, label, relation } = request.value
    const home = { voter_id: '', area_m2: 0, as: relation, properties: [{ id: property_id, label }] }
    return { ...matter.value.motion, my_ballots: [{ ...home, ...matter.value.given } as Ballot] }
  })

  /** A request that was passed, refused or replaced goes on from the code's page. */
  function leaveIfDecided(): void {
    if (request.value || requests.failed.value) return
    replaceBy('door/index', { scene: (kind === 'motion' ? 'm:' : 'q:') + id.value })
  }
  const show = () => Promise.all([requests.show(), answer.show()]).then(leaveIfDecided)

  /** follow reads the state again when the server refuses her answer, because a clerk may have decided meanwhile. */
  function follow(refused: Ref<string>): void {
    watch(refused, async (why) => {
      if (!why || !requestId.value) return
      await Promise.all([requests.refresh(), answer.refresh()])
      leaveIfDecided()
    })
  }

  /** noteSent shows the server's answer at once, even if the connection fails right after it. */
  function noteSent(sent: unknown): void {
    if (answer.data.value) answer.data.value = { ...answer.data.value, given: undefined, ...(sent as object) }
  }
  return { requestId, request, matter, motion, failed, name, show, follow, noteSent }
}
