import { ref } from 'vue'
import { api, want } from '../api/client'
import { usePolling } from '../api/polling'
import { useQuery } from '../api/query'

/** Counts what the status page has seen change, so that the warning and the menu follow. */
export const statusVersion = ref(0)

const REFRESH = 10 * 60_000 // milliseconds

/** A query that is asked again every few minutes, and whenever the status page has changed something. */
function useStatusQuery<T>(load: () => Promise<T>) {
  const query = useQuery(() => {
    void statusVersion.value
    return load()
  })
  usePolling(query.refresh, REFRESH)
  return query
}

export const useBackups = () => useStatusQuery(() => want(api.GET('/api/v1/staff/system/backups')))

export const useBackupWarning = () => useStatusQuery(() => want(api.GET('/api/v1/staff/system/backup-warning')))

export const useUnread = () =>
  useStatusQuery(
    async () => (await want(api.GET('/api/v1/staff/inbox', { params: { query: { page_size: 1 } } }))).unread,
  )

/** The system's status; nothing for whoever is not to look after it. */
export const useStatus = (wanted = true) =>
  useStatusQuery(async () => (wanted ? want(api.GET('/api/v1/staff/system/status')) : undefined))
