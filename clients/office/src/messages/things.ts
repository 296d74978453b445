import { session } from '../api/session'
import { CODES } from '../words'

const PAGES: Record<string, string> = {
  motion: '/motions/',
  notice: '/notices/',
  survey: '/surveys/',
  complaint: '/complaints/',
  scheme: '/schemes/',
  estate: '/estates/',
  project: '/projects/',
  lift_unit: '/lifts/',
  doubt: '/homes/',
}
const WORDS: Record<string, string> = {
  binding: '身份核实',
  pledge: '出资',
  lift_plan: '加装电梯',
  lift_unit: '加装电梯',
  former_estate: '小区',
  former_complaint: '诉求',
  former_project: '项目',
  doubt: '待核实事项',
  grant: '委托',
  system: '系统状态',
}

/** The page of what a message is about, where it has one. */
export const pageOf = ({ type, id }: { type: string; id: string }) =>
  type === 'system'
    ? session.member?.rights.includes('system.read')
      ? '/system'
      : ''
    : PAGES[type] && PAGES[type] + id
export const wordsOf = ({ type }: { type: string }) => CODES.thing[type] ?? WORDS[type] ?? '其他事项'
