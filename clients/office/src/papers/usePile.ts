import { computed, onScopeDispose, ref, shallowRef } from 'vue'
import { useAction } from '../api/action'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import { session } from '../api/session'
import { bareCode } from './choices'
import { pageOf, turnPages } from './pages'
import { MOST_PAGES, releasePictures, sortPile, type Picture, type Pile, type PileProgress } from './pictures'
import { prunePapers, writePapers, type StoredPaper } from './pileStore'

/** The papers that a clerk works through. The server says which are entered, whoever did it and on whatever computer. */
export function usePile(motionId: string) {
  const staffId = session.member!.id
  const waiting = shallowRef<Picture[]>([])
  const done = ref(0)
  const skipped = ref(0) // entered before the pile was loaded
  const sorted = shallowRef<Pile>() // of the files just chosen
  const progress = ref<PileProgress>()
  const unsaved = ref(false) // the browser refused to store it
  const positions = new Map<string, number>()
  let choice = 0 // which choice of files is being sorted

  const keyOf = (picture: Picture) => motionId + picture.pages[0]!.source
  function toStored(picture: Picture, voterId?: string): StoredPaper {
    const key = keyOf(picture)
    const scans = picture.pages.map(({ blob, code, place, source }) => ({ blob, code, place, source }))
    const about = { key, staffId, motionId, voterId, storedAt: Date.now(), position: positions.get(key) ?? 0 }
    return { ...about, scans: voterId ? [] : scans, sources: scans.map((scan) => scan.source) }
  }
  function refuseStorage(): StoredPaper[] {
    unsaved.value = true
    return []
  }
  const write = (put: StoredPaper[], removeKeys?: string[]) => writePapers(put, removeKeys).catch(refuseStorage)
  const read = async () => (await prunePapers(staffId).catch(refuseStorage)).filter((p) => p.motionId === motionId)

  /** Returns whose entered paper a picture is: by its code, or else by the file and page that it came from. */
  async function loadEntered(stored: StoredPaper[]) {
    const { items } = await want(api.GET('/api/v1/staff/motions/{id}/entries', { params: { path: { id: motionId } } }))
    const typed = items.filter((item) => !item.accepted)
    const standing = new Set(typed.filter((item) => item.state !== 'retracted').map((item) => item.voter_id))
    const voters = new Map(typed.flatMap((item) => item.codes.map((code) => [bareCode(code), item.voter_id] as const)))
    for (const { voterId, sources } of stored)
      if (voterId && standing.has(voterId)) sources.forEach((source) => voters.set(source, voterId))
    return (picture: Picture) => voters.get(bareCode(picture.code)) ?? voters.get(picture.pages[0]!.source)
  }

  function show(pictures: Picture[], entered: number) {
    releasePictures(waiting.value)
    waiting.value = pictures
    done.value = skipped.value = entered
  }

  const restored = useQuery(async () => {
    const stored = await read()
    const left = stored.filter((paper) => paper.scans.length)
    if (!left.length) return
    const voterOf = await loadEntered(stored)
    if (choice) return
    left.forEach((paper) => positions.set(paper.key, paper.position))
    const pictures = left.map(({ scans }) => ({ code: scans[0]!.code, pages: scans.map(pageOf) }))
    const entered = pictures.filter(voterOf)
    show(
      pictures.filter((p) => !voterOf(p)),
      stored.length - left.length + entered.length,
    )
    releasePictures(entered)
    await write(entered.map((p) => toStored(p, voterOf(p))))
  })

  const choose = useAction(async (files: File[]) => {
    const turn = ++choice
    const stored = await read()
    const voterOf = await loadEntered(stored)
    const pile = await sortPile(
      files,
      (p) => (progress.value = p),
      () => turn !== choice,
    ).finally(() => (progress.value = undefined))
    if (turn !== choice) return releasePictures(pile.pictures)
    pile.pictures.forEach((p, i) => positions.set(keyOf(p), i))
    await write(
      pile.pictures.map((p) => toStored(p, voterOf(p))),
      stored.map((paper) => paper.key),
    )
    const entered = pile.pictures.filter(voterOf)
    sorted.value = pile
    show(
      pile.pictures.filter((p) => !voterOf(p)),
      entered.length,
    )
    releasePictures(entered)
  })

  const current = computed(() => waiting.value[0])
  /** The next picture, where it has no code and so may be a further page of this paper. */
  const loose = computed(() => {
    const [first, next] = waiting.value
    return next && !next.code && next.pages.length + first!.pages.length <= MOST_PAGES ? next : undefined
  })

  function replace(before: Picture, pages: Picture['pages'], joined?: Picture) {
    if (!waiting.value.includes(before)) return
    const after = { ...before, pages }
    waiting.value = waiting.value.filter((p) => p !== joined).map((p) => (p === before ? after : p))
    void write([toStored(after)], joined && [keyOf(joined)])
  }
  const join = () => replace(current.value!, [...current.value!.pages, ...loose.value!.pages], loose.value)
  const turn = useAction(async () => replace(current.value!, await turnPages(current.value!.pages)))

  function finish(picture: Picture, voterId: string) {
    waiting.value = waiting.value.filter((p) => keyOf(p) !== keyOf(picture))
    done.value++
    releasePictures([picture])
    void write([toStored(picture, voterId)])
  }
  /** Puts the picture behind the others, for later. */
  function putAside() {
    const [first, ...rest] = waiting.value
    if (!first) return
    waiting.value = [...rest, first]
    positions.set(keyOf(first), Math.max(...positions.values()) + 1)
    void write([toStored(first)])
  }
  function discard() {
    choice++
    void write([], waiting.value.map(keyOf))
    sorted.value = undefined
    show([], 0)
  }

  onScopeDispose(() => {
    choice++
    releasePictures(waiting.value)
  })
  const total = computed(() => done.value + waiting.value.length)
  const refused = computed(() => choose.refused.value ?? turn.refused.value ?? restored.failed.value)
  const state = { current, loose, done, skipped, total, sorted, progress, unsaved, refused }
  return { ...state, choose, turn: turn.run, join, finish, putAside, discard }
}
