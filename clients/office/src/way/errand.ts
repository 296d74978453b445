import { onMounted, shallowRef, watch, type ShallowRef } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { api, want, type Schema } from '../api/client'
import { session } from '../api/session'

export type NextStep = Schema['NextStepBody']

/** What tells one step from another. */
export type StepKey = Pick<Schema['ReportingBoardStep'], 'code' | 'target_id' | 'link'>

/** An estate or a lift's plan: what it is called, and the address of its page. */
export interface WayOwner {
  of: 'estates' | 'lift-plans'
  id: string
  name: string
  home: string
  unitId?: string // of a lift
}

export const newEstateOwner = (id: string, name: string): WayOwner => ({
  of: 'estates',
  id,
  name,
  home: '/estates/' + id,
})

export const newLiftOwner = (planId: string, unitId: string, name: string): WayOwner => ({
  of: 'lift-plans',
  id: planId,
  name,
  home: '/lifts/' + unitId,
  unitId,
})

export async function loadNextStep({ of, id }: WayOwner): Promise<NextStep | null> {
  const params = { path: { id } }
  if (of === 'estates') return (await want(api.GET('/api/v1/staff/estates/{id}/way', { params }))).next
  return (await want(api.GET('/api/v1/staff/lift-plans/{id}/way', { params }))).next
}

const KEY = 'gongdi.office.errand'

/** The step that the clerk has left its owner's page for. ErrandBar leads on from it, also after a reload. */
export const errand = shallowRef<{ owner: WayOwner; step: StepKey } | null>(
  JSON.parse(sessionStorage.getItem(KEY) ?? 'null'),
)
watch(errand, (now) => (now ? sessionStorage.setItem(KEY, JSON.stringify(now)) : sessionStorage.removeItem(KEY)))

/** A department reads no estate's way, so it is not led on. */
export function beginErrand(owner: WayOwner, step: StepKey): void {
  if (session.member?.rights.includes('registry.read')) errand.value = { owner, step }
}

/** Opens a form when the address names it (?do=code), and takes the name out of the address. */
export function onAskedForm(codes: string[], open: (code: string) => void): void {
  const route = useRoute()
  const router = useRouter()
  function openAsked(): void {
    const { do: asked, ...query } = route.query
    if (typeof asked !== 'string' || !codes.includes(asked)) return
    open(asked)
    void router.replace({ query })
  }
  onMounted(openAsked)
  watch(() => route.query.do, openAsked)
}

/** Returns a function that asks for one of this page's forms, as its address would. */
export function useAskForm(): (code: string) => void {
  const route = useRoute()
  const router = useRouter()
  return (code) => void router.replace({ query: { ...route.query, door: undefined, do: code } })
}

/** Returns a ref for a part of a page, which is scrolled into view when the address names it (?do=code). */
export function useAskedSection(code: string): ShallowRef<HTMLElement | undefined> {
  const section = shallowRef<HTMLElement>()
  onAskedForm([code], () => section.value?.scrollIntoView({ block: 'center' }))
  return section
}
