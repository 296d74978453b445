import type { Schema } from '../api/client'

type Question = Schema['StaffAssemblyDraftBody']['motions'][number]

export interface Topic {
  words: string
  subject: NonNullable<Schema['StaffDraftBody']['subject']>
  method: 'yes_no' | 'choose_one' | 'election'
  question: (place: string) => string
  special?: boolean // three quarters must agree: Civil Code art. 278, items 6 to 8
  seats?: number
  purpose?: Question['purpose']
  options?: NonNullable<Question['options']>
}

/** The questions that can be added to an assembly. */
export const TOPICS = {
  procedure: {
    words: '业主大会议事规则',
    subject: 'rules',
    method: 'yes_no',
    question: (p) => `是否同意《${p}业主大会议事规则》`,
  },
  covenant: { words: '管理规约', subject: 'rules', method: 'yes_no', question: (p) => `是否同意《${p}管理规约》` },
  election: {
    words: '选举业主委员会委员',
    subject: 'committee',
    method: 'election',
    seats: 5,
    purpose: 'new_committee',
    question: () => '选举业主委员会委员',
  },
  by_election: {
    words: '补选业主委员会委员',
    subject: 'committee',
    method: 'election',
    seats: 1,
    purpose: 'by_election',
    question: () => '补选业主委员会委员',
  },
  supervisors: {
    words: '选举监事会',
    subject: 'other',
    method: 'election',
    seats: 3,
    purpose: 'other_body',
    question: () => '选举监事会成员',
  },
  company: {
    words: '选聘物业服务企业',
    subject: 'hire_manager',
    method: 'choose_one',
    question: () => '选聘物业服务企业',
  },
  dismissal: {
    words: '解聘物业服务企业',
    subject: 'dismiss_manager',
    method: 'yes_no',
    question: (p) => `是否同意解聘${p}现有的物业服务企业`,
  },
  mode: {
    words: '选择管理方式',
    subject: 'management_mode',
    method: 'choose_one',
    question: (p) => `选择${p}的管理方式`,
    options: [
      { code: 'self', label: '业主自行管理', ref: { type: 'mode', id: 'self' } },
      { code: 'company', label: '聘请物业服务企业', ref: { type: 'mode', id: 'company' } },
    ],
  },
  scheme: { words: '选择改造方案', subject: 'scheme', method: 'choose_one', question: (p) => `选择${p}的改造方案` },
  lift: {
    words: '选择加装电梯方案',
    subject: 'lift',
    method: 'choose_one',
    special: true,
    question: (p) => `选择${p}的加装电梯方案`,
  },
  fund_use: {
    words: '使用维修资金',
    subject: 'fund_use',
    method: 'yes_no',
    question: (p) => `是否同意使用${p}的维修资金`,
  },
  fund_raise: {
    words: '筹集维修资金',
    subject: 'fund_raise',
    method: 'yes_no',
    special: true,
    question: (p) => `是否同意${p}筹集维修资金`,
  },
  business: {
    words: '利用共有部分经营',
    subject: 'common_parts_business',
    method: 'yes_no',
    special: true,
    question: (p) => `是否同意利用${p}的共有部分经营`,
  },
  alteration: {
    words: '改建、重建',
    subject: 'alteration',
    method: 'yes_no',
    special: true,
    question: (p) => `是否同意${p}改建`,
  },
  other: { words: '其他事项（是否同意）', subject: 'other', method: 'yes_no', question: () => '' },
  other_choice: { words: '其他事项（多选一）', subject: 'other', method: 'choose_one', question: () => '' },
} satisfies Record<string, Topic>

export type TopicName = keyof typeof TOPICS

interface Template {
  words: string
  title: string // after the name of the place
  topics: TopicName[]
}

/** The usual assemblies. */
export const TEMPLATES = {
  none: { words: '不用模板', title: '业主大会', topics: ['other'] },
  first: { words: '首次业主大会', title: '首次业主大会', topics: ['procedure', 'covenant', 'company', 'election'] },
  company: { words: '选聘物业服务企业', title: '选聘物业业主大会', topics: ['company'] },
  scheme: { words: '选择改造方案', title: '改造方案业主大会', topics: ['scheme'] },
  renewal: { words: '换届选举', title: '换届业主大会', topics: ['election'] },
  by_election: { words: '补选委员', title: '补选委员业主大会', topics: ['by_election'] },
} satisfies Record<string, Template>

export type TemplateName = keyof typeof TEMPLATES
