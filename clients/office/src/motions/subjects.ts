import type { Schema } from '../api/client'

type Draft = Schema['StaffDraftBody']

export interface Matter {
  words: string
  kind: Draft['kind']
  subject?: Draft['subject']
  rule?: string // of an owners' vote
  title: (place: string) => string
  question: (place: string, scope: Draft['scope']['type']) => string
}

// Law: Civil Code art. 278. The server refuses a subject with another majority.
const ORDINARY = '三分之二以上业主参与，参与的业主过半数同意，方为通过。人数和面积均须达到。'
const SPECIAL = '三分之二以上业主参与，参与的业主四分之三以上同意，方为通过。人数和面积均须达到。'
const HERE = { estate: '本小区', building: '本楼', unit: '本单元' }

const vote = (words: string, kind: Draft['kind'], subject: Draft['subject'], question: (place: string) => string): Matter => ({
  words, kind, subject, rule: kind === 'special' ? SPECIAL : ORDINARY, title: (place) => place + words + '表决', question,
})

/** What can be asked, the most usual first. */
export const MATTERS: Record<string, Matter> = {
  scheme: vote('改造方案', 'ordinary', 'scheme', (place) => `您是否同意${place}的改造方案？`),
  willingness: {
    words: '改造意愿征询', kind: 'willingness',
    title: (place) => place + '改造意愿征询', question: (_, scope) => `您家同意改造${HERE[scope]}吗？`,
  },
  lift: vote('加装电梯', 'special', 'lift', (place) => `您是否同意${place}加装电梯？`),
  fund_use: vote('使用维修资金', 'ordinary', 'fund_use', (place) => `您是否同意使用${place}的维修资金？`),
  fund_raise: vote('筹集维修资金', 'special', 'fund_raise', (place) => `您是否同意${place}筹集维修资金？`),
  hire_manager: vote('选聘物业服务企业', 'ordinary', 'hire_manager', (place) => `您是否同意${place}选聘物业服务企业？`),
  dismiss_manager: vote('解聘物业服务企业', 'ordinary', 'dismiss_manager', (place) => `您是否同意解聘${place}现有的物业服务企业？`),
  committee: vote('业主委员会', 'ordinary', 'committee', (place) => `您是否同意${place}业主委员会的候选人？`),
  rules: vote('管理规约', 'ordinary', 'rules', (place) => `您是否同意${place}的管理规约？`),
  common_parts_business: vote('利用共有部分经营', 'special', 'common_parts_business', (place) => `您是否同意利用${place}的共有部分经营？`),
  alteration: vote('改建、重建', 'special', 'alteration', (place) => `您是否同意${place}改建？`),
  other: vote('其他重大事项', 'ordinary', 'other', (place) => `您是否同意${place}……？`),
  other_special: { ...vote('其他重大事项', 'special', 'other', (place) => `您是否同意${place}……？`), words: '其他重大事项（须四分之三同意）' },
}

/** The name of a draft's matter; empty until one is chosen. */
export const matterOf = (draft: { kind: string; subject?: string }): string =>
  draft.kind === 'willingness' ? 'willingness' : draft.kind === 'special' && draft.subject === 'other' ? 'other_special' : draft.subject ?? ''
