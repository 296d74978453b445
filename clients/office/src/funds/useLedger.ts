import { ref } from 'vue'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'

export const LEDGER_PAGE_SIZE = 200

/** Loads an estate's booked entries, or those of one of its collections, a page at a time. */
export function useLedger(filter: { purpose_type: 'estate'; purpose_id: string; collection_id?: string }) {
  const page = ref(1)
  const ledger = useQuery(() => {
    const query = { ...filter, page: page.value, page_size: LEDGER_PAGE_SIZE }
    return want(api.GET('/api/v1/staff/ledger', { params: { query } }))
  })
  return { ...ledger, page }
}
