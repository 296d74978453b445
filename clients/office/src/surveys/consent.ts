import type { Question } from './answers'
import { AGREE, codesBeside } from './blockForm'

export const CONSENT_RULE = '三分之二以上的住户作答，其中三分之二以上同意，才算同意改造。'
export const PART_ONLY = '只调查部分楼栋或单元，结果不计入小区的改造意愿。'
export const isPartOfEstate = (audienceType: string) => audienceType === 'building' || audienceType === 'unit'

export const newConsentQuestion = (others: Question[]): Question => ({
  code: codesBeside(others, 'q')(),
  type: 'single',
  label: '您家是否同意对本小区进行改造',
  required: true,
  consent: true,
  options: [
    { code: AGREE, label: '同意' },
    { code: 'oppose', label: '不同意' },
    { code: 'indifferent', label: '无所谓' },
  ],
})

/** Makes the consent question an ordinary one. The server knows the template's by its code, so that changes too. */
export function withoutConsent(questions: Question[]): Question[] {
  const newCode = codesBeside(questions, 'q')()
  const recode = (code: string): string => (code === AGREE ? newCode : code)
  return questions.map((q) => ({
    ...q,
    code: recode(q.code),
    consent: undefined,
    show_if: q.show_if && { ...q.show_if, question: recode(q.show_if.question) },
  }))
}

/** Says whether a household survey counts as an estate's willingness. A satisfaction survey needs no such words. */
export function sayConsentUse(questions: Question[], audienceType: string, isAnonymous: boolean): string {
  if (!questions.some((q) => q.consent)) {
    if (questions.some((q) => q.type === 'satisfaction')) return ''
    return (isAnonymous ? '匿名问卷的回答无法核对，' : '没有改造意愿题，') + '这份问卷不计入小区的改造意愿。'
  }
  if (isPartOfEstate(audienceType)) return PART_ONLY
  const whose = audienceType === 'estate' ? '计入小区的改造意愿' : '按小区分别计入改造意愿'
  return `改造意愿题${whose}：${CONSENT_RULE}`
}
