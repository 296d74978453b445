import { shallowRef, watch } from 'vue'
import { useRoute } from 'vue-router'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import { session } from '../api/session'

export type Board = Schema['StaffBoardBody']
export type BoardItem = Schema['StaffBoardItem']

export const PAGE_SIZE = 50

export const may = (right: string): boolean => session.member!.rights.includes(right)

/** 62.50%, or 70% for a whole number, as the print has it. */
export const percentOf = (basisPoints: number): string => (basisPoints / 100).toFixed(basisPoints % 100 ? 2 : 0) + '%'

/** Loads the part of the board that the address names, so that going back and a sent link keep the filter. */
export function useBoard(
  path: '/api/v1/staff/board' | '/api/v1/staff/board/lifts',
): ReturnType<typeof useQuery<Board>> {
  const route = useRoute()
  const ownPath = route.path
  const asked = shallowRef(route.query)
  watch(
    () => route.query,
    (query) => route.path === ownPath && (asked.value = query),
  )
  return useQuery(() => {
    const { area, zone, stage, page } = asked.value
    const query = {
      area: area as string,
      zone: zone as string,
      stage: stage as never,
      page: Number(page ?? 1),
      page_size: PAGE_SIZE,
    }
    return want(api.GET(path, { params: { query } }))
  })
}
