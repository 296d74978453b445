// What to do in each kind of danger, and who has heard of it.
import type { Schema } from '../api/call'
import { progressOf, type Filed } from './complaint'

/** Danger is a kind of danger, `past` for one that its reporter has lowered, or `unchecked` where no words tell. */
export type Danger = NonNullable<Schema['CaseBody']['danger']> | 'past' | 'unchecked'

/** Wordless is what a report without words consists of. */
export type Wordless = Schema['UncheckedReports']['kind']

// The heading, then the advice. One kind covers several accidents, and each line must be safe in all of them.
const advice: Record<Danger, string[]> = {
  gas: ['先到楼外，再打电话', '不点火，不碰开关，不坐电梯', '马上走，不要等社区回话'],
  electric: ['离远一点，再打电话', '不碰电线，不踩积水', '没断电，不要去拉触电的人'],
  falling: ['先躲远，再打电话', '离开要掉、要塌的地方', '叫别人也不要靠近'],
  lift: ['不要扒门，打电话求救', '困在里面，按警铃，不要往外爬', '叫别人不要再坐这部电梯'],
  fire: ['躲开烟火，马上打电话', '走得了就走楼梯，不坐电梯', '门外有浓烟，关紧门，到窗口呼救'],
  shaft: ['别靠近口子，打电话叫人来围', '提醒过路的人绕开，看好小孩', '有人掉下去，打119，不要下去救'],
  injury: ['马上打电话叫人来救', '不要下井、下池、下坑去救人', '有毒气别进去，摔伤的别搬动'],
  past: ['再有危险，马上打电话'],
  unchecked: ['漏气、着火、有人受伤，现在就打电话', '有煤气味，先到楼外再打'],
}
const general = ['要是有危险，先打电话', '要是有煤气味，到楼外再打', '没有危险的事，找社区就行']

/** adviceFor returns a heading and its advice; for an unknown kind, the general ones. */
export const adviceFor = (kind?: Danger): string[] => (kind && advice[kind]) ?? general

/** dangerOf returns the danger for which a case shows emergency numbers. */
export function dangerOf(c: Filed): Danger | undefined {
  const { danger } = progressOf(c)
  if (danger) return danger
  if (c.unchecked) return 'unchecked'
  return c.emergency_numbers.length ? 'past' : undefined
}

/** hasWords reports whether a text holds anything that the server could read a danger in. */
export const hasWords = (text: string): boolean => /[A-Za-z\u3400-\u9fff]/.test(text)

/** sayWordlessSent says who has a report without words, and that nobody may open it at once. */
export function sayWordlessSent(kind: Wordless, filed: Filed): { status: string; warning: string } {
  const office = filed.estate_id && !filed.secret ? '社区' : '街道'
  if (kind === 'voice') return { status: `录音交给${office}了`, warning: `${office}的人会听，但不一定马上。` }
  return { status: `照片交给${office}了`, warning: `${office}的人会看照片，但不一定马上。` }
}

/** sayRecipients names the offices that are told of a danger. */
export function sayRecipients(filed: Pick<Schema['CaseBody'], 'practice' | 'estate_id' | 'about_community'>): string {
  if (filed.practice) return '这是练习，没有报给任何人'
  return filed.estate_id && !filed.about_community ? '已经报给社区和街道' : '已经报给街道'
}
