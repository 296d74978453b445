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

/** Says whether a household survey counts as an estate's willingness. A satisfaction survey needs no such words. */
export function sayConsentUse(questions: Question[], audienceType: string, isAnonymous: boolean): string {
  if (!questions.some((q) => q.consent))
    return questions.some((q) => q.type === 'satisfaction') ? '' : '没有改造意愿题，这份问卷不能作为改造意愿的依据。'
  if (isPartOfEstate(audienceType)) return PART_ONLY
  const whose = audienceType === 'estate' ? '计入小区的改造意愿' : '按小区分别计入改造意愿'
  const hidden = isAnonymous ? '匿名时，因作答太少而不公布结果的小区不能计入。' : ''
  return `改造意愿题${whose}：${CONSENT_RULE}${hidden}`
}
