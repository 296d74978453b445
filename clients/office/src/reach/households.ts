import { computed, type WritableComputedRef } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import type { Schema } from '../api/client'
import { CODES, fullDay } from '../words'

export type Household = Schema['StaffHouseholdBody']
export type Action = Household['next']

/** How each action is done. */
export const ADVICE: Record<Action, string> = {
  bring_paper: '业主在电话里要了纸质票。送到后登记“留了表决票”或送达。',
  mail: '在本小区送不到，有通讯地址。先“打印邮寄材料”（意愿征询的在“更多”里），寄出后登记挂号信。',
  record_delivery: '走访时放下了表决票，但尚未登记送达。',
  deliver: '把表决票交给业主，或者放入信箱并拍照，然后登记。',
  call: '点“打电话”，号码逐个显示。尚未送达的，请问明通讯地址，在房屋页面补录。',
  announce: '上门、邮寄都送不到。其他各户送达后，点“发布未送达公告”（意愿征询的在“更多”里）。',
  visit: '已送达或已公告，尚未投票，也没有可用的号码。上门提醒后登记走访。',
  check_paper: '纸质票已录入，核对或补办收票登记后才计入。入口在“概况”的办理清单里。',
  wait: '已送达或已公告，暂时不用联系。',
  none: '已参与、不愿参加，或者投票已经结束。',
}

export const isWork = (action: Action): boolean => action !== 'wait' && action !== 'none'
export const labelOf = (household: Household): string => household.service.homes.join('、')

export function describeContact({ last_contact: contact }: Household): string {
  if (!contact) return ''
  const day = fullDay(contact.at)
  if (contact.call) return `${day} 电话：${CODES.call_outcome[contact.call]}`
  if (contact.sms) return `${day} 短信：${CODES.sms_state[contact.sms]}`
  if (contact.visit) return `${day} 走访：${CODES.visit[contact.visit]}`
  return `${day} ${CODES.delivery_way[contact.delivery!]}`
}

/** A filter that lives in the address. Changing one returns to the first page; what is not allowed reads as empty. */
export function useFilter<Value extends string>(name: string, allowed?: string[]): WritableComputedRef<Value | ''> {
  const route = useRoute()
  const router = useRouter()
  return computed({
    get() {
      const value = String(route.query[name] ?? '')
      return !allowed || allowed.includes(value) ? (value as Value) : ''
    },
    set: (value) => void router.replace({ query: { ...route.query, page: undefined, [name]: value || undefined } }),
  })
}
