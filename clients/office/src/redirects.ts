import { defineComponent, h } from 'vue'
import { useRouter, type RouteLocation, type RouteLocationRaw } from 'vue-router'
import { api, want } from './api/client'
import { useQuery } from './api/query'
import LoadState from './parts/LoadState.vue'

/**
 * Returns the part of a route that redirects to an address which only the server knows. Unlike a navigation guard it
 * waits for the log-in, and says so if `thing` is not found or the server is not reached.
 */
function redirectByServer(thing: string, find: (from: RouteLocation) => Promise<RouteLocationRaw>) {
  const component = defineComponent(() => {
    const router = useRouter()
    const from = router.currentRoute.value
    const { failed, refresh } = useQuery(async () => {
      const to = await find(from)
      if (router.currentRoute.value.path === from.path) await router.replace(to)
    })
    return () => h(LoadState, { data: undefined, failed: failed.value, thing, onAgain: refresh })
  })
  return { component }
}

/** Leads from the address of a lift's money, which names only the plan, to the lift's page. */
export const toLiftMoney = redirectByServer('这个电梯方案', async ({ params, query }) => {
  const id = String(params.id)
  const plan = await want(api.GET('/api/v1/staff/lift-plans/{id}', { params: { path: { id } } }))
  return { path: '/lifts/' + plan.unit_id, query: { do: params.part || 'entries', ...query, plan: id } }
})

/** Leads from the address of a project to its card on the estate's page. */
export const toWorks = redirectByServer('这个项目', async ({ params, query }) => {
  const id = String(params.id)
  const project = await want(api.GET('/api/v1/staff/projects/{id}', { params: { path: { id } } }))
  const asked = query.do === 'fill_ledger' ? 'responsible' : query.do
  return { path: '/estates/' + project.estate_id, query: { ...query, do: asked, project: id } }
})

/** Leads from the former address of an estate's ledger to the card 资金 of its page. */
export const toEstateMoney = ({ params, query }: RouteLocation): RouteLocationRaw => ({
  path: '/estates/' + params.id,
  query: { do: params.part || 'entries', ...query },
})
