import type { StaffMember } from './api/session'
import type { IconName } from './parts/icons'

export interface Entry {
  path: string
  words: string
  icon: IconName
  right: string // a code of model/rights.go: who has it sees the entry
  orRight?: string // or who has this one
  within?: string[] // pages elsewhere that belong to it
  role?: string // only this role sees it
  isOfEstate?: boolean // a list of things that are opened from their estate's page
}

// The daily pages come first. An entry stands here when its pages work.
const ENTRIES: Entry[] = [
  { path: '/today', words: '今日待办', icon: 'list-todo', right: 'todo.read', within: ['/waiting-answers'] },
  { path: '/estates', words: '小区', icon: 'building', right: 'overview.read', within: ['/homes', '/bindings', '/representations', '/data-requests', '/grid-members', '/endings'] },
  { path: '/complaints', words: '投诉', icon: 'message-square-warning', right: 'complaints.read' },
  { path: '/notices', words: '公告公示', icon: 'megaphone', right: 'notices.write', within: ['/meetings', '/messages'] },
  { path: '/funds', words: '资金', icon: 'wallet', right: 'funds.read' },
  { path: '/motions', words: '表决', icon: 'vote', right: 'motions.read', within: ['/assemblies', '/doubts'], isOfEstate: true },
  { path: '/lifts', words: '加装电梯', icon: 'arrow-up-down', right: 'lifts.read', isOfEstate: true },
  { path: '/surveys', words: '问卷', icon: 'clipboard-list', right: 'surveys.read', isOfEstate: true },
  { path: '/schemes', words: '改造方案', icon: 'file-text', right: 'schemes.read', isOfEstate: true },
  { path: '/projects', words: '改造项目', icon: 'hard-hat', right: 'projects.read', isOfEstate: true },
  { path: '/overview', words: '总览', icon: 'chart-column', right: 'overview.read', role: 'county' },
  { path: '/assessments', words: '考核与督查', icon: 'clipboard-check', right: 'assessments.read' },
  { path: '/exports', words: '导出', icon: 'download', right: 'reports.export' },
  { path: '/system', words: '系统状态', icon: 'activity', right: 'system.manage' },
  { path: '/settings', words: '设置', icon: 'settings', right: 'complaints.routing', orRight: 'registry.edit' },
  { path: '/areas', words: '辖区', icon: 'map', right: 'areas.manage' },
  { path: '/accounts', words: '账号', icon: 'user-cog', right: 'accounts.manage' },
  { path: '/audit', words: '操作记录', icon: 'scroll-text', right: 'audit.read' },
]
const CLERKS = ['street', 'community']
const CLERKS_ENTRIES = 5 // the first ones
const MOST_ENTRIES = 9 // 更多 among them
const HOMES: Partial<Record<string, string>> = { county: '/overview', department: '/complaints' }

/** Whether an address lies under an entry. */
const isWithin = (entry: Entry, path: string): boolean =>
  [entry.path, ...(entry.within ?? [])].some((start) => path === start || path.startsWith(start + '/'))

/** Somebody's entries, beginning with their home page: those in front, and those under 更多. */
export function menuOf(member: StaffMember): { front: Entry[]; more: Entry[] } {
  const isHome = (entry: Entry): number => Number(entry.path === HOMES[member.role])
  const isShown = (entry: Entry): boolean =>
    (entry.role ?? member.role) === member.role && member.rights.some((held) => [entry.right, entry.orRight].includes(held))
  const own = ENTRIES.filter(isShown).sort((a, b) => isHome(b) - isHome(a))
  const fitting = own.length > MOST_ENTRIES ? MOST_ENTRIES - 1 : own.length
  const inFront = CLERKS.includes(member.role) ? CLERKS_ENTRIES : fitting
  return { front: own.slice(0, inFront), more: own.slice(inFront) }
}

/** The entry that is marked at an address. A vote or a lift belongs to 小区 where its own list stands under 更多. */
export function findCurrent({ front, more }: ReturnType<typeof menuOf>, path: string): Entry | undefined {
  const own = [...front, ...more].find((entry) => isWithin(entry, path))
  const isInEstate = own?.isOfEstate && more.includes(own) && path !== own.path
  return isInEstate ? front.find((entry) => entry.path === '/estates') : own
}

/** Where somebody begins after logging in. */
export const homeOf = (member: StaffMember): string => menuOf(member).front[0]?.path ?? '/account'
