import { api, want, type Schema } from '../api/client'

export type Person = Schema['PossiblePayer']

export const listPeople = async (id: string): Promise<Person[]> =>
  (await want(api.GET('/api/v1/staff/properties/{id}/payers', { params: { path: { id } } }))).items

export const describePerson = (p: Person): string =>
  `${p.name}（${p.former ? '原' : ''}${p.owner ? '产权人' : '住户'}）`

export const describePayer = (payer: Schema['PayerNames']): string =>
  (payer.names || '未记姓名') + (payer.note ? `（${payer.note}）` : '')
