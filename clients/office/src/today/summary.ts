// What every page shows of the day's work: the open dangers, and the numbers of the menu.
import { onScopeDispose, shallowRef, watch } from 'vue'
import { useRoute } from 'vue-router'
import { api, want, writeCount, type Schema } from '../api/client'
import { usePolling } from '../api/polling'
import { useQuery } from '../api/query'
import { session } from '../api/session'
import { day, dayAndTime, timeOf } from '../words'

export type OpenDanger = Schema['StaffOpenDangerBody']

// In milliseconds. A danger shows within 30 seconds, even if one request fails.
const DANGERS_EVERY = 15_000
const BADGES_EVERY = 10 * 60_000
const BADGES_FRESH_FOR = 3 * 60_000

export const summary = shallowRef<Schema['StaffTodoSummaryBody']>()
export const badges = shallowRef<Schema['ReportingBadges']>()
let writesAtCount = 0
let countedAt = Date.now()

function storeBadges(counted: Schema['ReportingBadges']): void {
  badges.value = counted
  writesAtCount = writeCount.value
  countedAt = Date.now()
}

/** Loads the whole list for 今日待办, which brings the menu's numbers with it. */
export async function loadTodo(): Promise<Schema['StaffTodoBody']> {
  const todo = await want(api.GET('/api/v1/staff/todo'))
  storeBadges(todo.badges)
  return todo
}

/** Keeps `summary` and `badges` up to date while the calling component is shown. The badges are costly to count. */
export function followSummary(): void {
  const route = useRoute()
  const isOnToday = (): boolean => route.path === '/today'
  let needsBadges = !isOnToday() && route.path !== '/' // which is about to redirect
  const { data, refresh } = useQuery(() => {
    const query = { dangers_only: !needsBadges }
    needsBadges = false // If their count fails or is slow, the next request must not wait for it too.
    return want(api.GET('/api/v1/staff/todo/summary', { params: { query } }))
  })
  watch(data, (loaded) => {
    summary.value = loaded
    if (loaded?.badges) storeBadges(loaded.badges)
  })

  function poll(): void {
    if (!isOnToday() && Date.now() - countedAt > BADGES_EVERY) {
      needsBadges = true
      countedAt = Date.now()
    }
    if (!session.ended) void refresh()
  }
  usePolling(poll, DANGERS_EVERY)

  function followPage(): void {
    const areStale = writeCount.value !== writesAtCount || Date.now() - countedAt > BADGES_FRESH_FOR
    needsBadges = !isOnToday() && (areStale || !badges.value)
    if (needsBadges || isOnToday()) void refresh()
  }
  watch(() => route.path, followPage)

  // The write may have dealt with a danger that is shown.
  watch(writeCount, () => (summary.value?.total || summary.value?.survey_dangers) && poll())

  // Browsers slow the timers of a hidden tab down.
  const pollIfVisible = (): unknown => document.hidden || poll()
  document.addEventListener('visibilitychange', pollIfVisible)
  onScopeDispose(() => {
    document.removeEventListener('visibilitychange', pollIfVisible)
    summary.value = undefined
    badges.value = undefined
  })
}

export const sayPlace = ({ estate, building }: OpenDanger): string =>
  [estate || '未指明小区', building].filter(Boolean).join(' ')

/** The time of day at which a danger was raised, with its date unless that is today. */
export const sayRaised = ({ raised_at }: OpenDanger): string =>
  day(raised_at) === day(new Date()) ? timeOf(raised_at) : dayAndTime(raised_at)

/** How many dangers there are beyond the first few, which are shown; empty if there are none. */
export function sayOthers(shown: number): string {
  const { total = 0, unaccepted = 0 } = summary.value ?? {}
  if (total <= shown) return ''
  const others = `还有 ${total - shown} 件险情`
  return unaccepted > shown ? `${others}，${unaccepted - shown} 件没人接手` : others
}
