import { api } from '../api/client'

/** The PDFs of a variant. */
export const PAPERS = [
  { path: 'permit', words: '打印报批材料', file: '报批材料.pdf' },
  { path: 'agreement', words: '打印协议', file: '协议.pdf' },
  { path: 'signatures', words: '打印签字表', file: '签字表.pdf' },
  { path: 'compensation', words: '打印补偿协议', file: '补偿协议.pdf' },
  { path: 'shares', words: '打印各户分摊表', file: '分摊表.pdf' },
] as const

export const loadPaper = (id: string, path: (typeof PAPERS)[number]['path']) =>
  api.GET(`/api/v1/staff/lift-plans/{id}/${path}.pdf`, { params: { path: { id } }, parseAs: 'blob' })
