import type { Schema } from '../api/client'
import { nounOf, reword } from '../polls/poll'
import { toInput } from '../words'

export type Motion = Schema['StaffMotionBody']
export type Hold = Schema['Hold']
export type HoldReport = Schema['StaffHoldReportBody']

/** An instant with its year, as the result prints it: 2027年4月16日 10:30. */
export function fullInstant(instant: string | Date): string {
  const [date = '', time = ''] = toInput(instant).split('T')
  const [year, month, day] = date.split('-').map(Number)
  return `${year}年${month}月${day}日 ${time}`
}

export const hasPassed = (instant: string) => Date.parse(instant) <= Date.now()

/** How long a period is, rounded down: 45 分钟, 40 小时. */
export function duration(from: string, until: string): string {
  const minutes = Math.floor((Date.parse(until) - Date.parse(from)) / 60_000)
  return minutes < 120 ? `${minutes} 分钟` : `${Math.floor(minutes / 60)} 小时`
}

/** The banner's sentence on why a vote is held. */
export function causeOf(motion: Motion, hold: Hold): string {
  if (hold.reason === 'restored') return '系统已从备份恢复，备份之后的投票可能缺失。'
  if (hold.reason === 'evidence_broken') return '出结果前校验发现，有记录不是本系统写入的，或者被改动过。'
  const closes = Date.parse(motion.closes_at)
  if (Date.parse(hold.until) < closes) return '临近截止时服务曾经中断，部分业主可能未能投票。'
  if (Date.parse(hold.from) < closes) return '服务中断期间已到截止时间，部分业主可能未能投票。'
  return reword(motion, '计票期间服务曾经中断，纸质票可能未能录入。')
}

const LINES: Record<Hold['reason'], { from?: string; until: string }> = {
  restored: { from: '所用备份的时间，此前的投票均已恢复', until: '系统从备份恢复，表决暂缓出结果' },
  outage: { from: '服务中断', until: '服务恢复，表决暂缓出结果' },
  denial_open: { until: '业主否认的票尚未核实，表决暂缓出结果' },
  evidence_broken: { until: '发现记录未通过校验，表决暂缓出结果' },
}

/** What happened when, the latest first. */
export function timelineOf(motion: Motion, holds: Hold[]): { at: string; text: string }[] {
  const lines = [{ at: motion.closes_at, text: '原定截止时间' }]
  for (const hold of holds) {
    const { from, until } = LINES[hold.reason]
    lines.push({ at: hold.until, text: until.replace('表决', nounOf(motion)) })
    if (from) lines.push({ at: hold.from, text: from })
  }
  return lines.sort((a, b) => Date.parse(b.at) - Date.parse(a.at))
}
