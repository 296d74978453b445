import { api, type Schema } from '../api/client'
import { saveBlob } from '../api/files'
import { downloadPapers } from '../papers/printPapers'
import { dateOf } from '../words'
import {
  byId,
  joinTitles,
  listLatestResults,
  listVotes,
  loadRow,
  planByPage,
  retry,
  send,
  type Batch,
  type EstatePage,
  type Plan,
} from './batch'
import type { Part } from './joinPdfs'
import { isPosted } from './notices'
import { findRunningSurvey } from './surveys'

type Check = Schema['DoorsPrintCheck']

interface Sheet {
  id: string
  title: string
  caveat_text?: string
  copies?: number
}

/** One kind of thing whose papers are printed. */
interface Source {
  find: (page: EstatePage) => Sheet[] | Promise<Sheet[]>
  load: (id: string) => Promise<Blob>
  check?: (id: string) => Promise<Check>
}

interface Paper extends Source {
  words: string
  none: string
  also?: Source
}

const listRunning = (page: EstatePage) =>
  listVotes(page).filter(({ status }) => status === 'scheduled' || status === 'open')

const BALLOTS: Pick<Paper, 'load' | 'check'> = {
  load: (id) => retry(() => downloadPapers(id, {}, () => undefined)),
  check: (id) => send(() => api.GET('/api/v1/staff/motions/{id}/print-check', byId(id))),
}

async function listSurveys(page: EstatePage): Promise<(Sheet & { homes: number })[]> {
  const survey = findRunningSurvey(await loadRow(page.estate.id))
  return survey ? [{ id: survey.survey_id, title: survey.title, homes: survey.homes }] : []
}

export type PaperName = 'notices' | 'forms' | 'questionnaires' | 'ballots' | 'results' | 'posters'

export const PAPERS: Record<PaperName, Paper> = {
  notices: {
    words: '公告',
    none: '没有进行中的意愿征询、表决或满意度调查',
    find: listRunning,
    load: (id) => send(() => api.GET('/api/v1/staff/motions/{id}/notice.pdf', { ...byId(id), parseAs: 'blob' })),
    also: {
      find: listSurveys,
      load: (id) => send(() => api.GET('/api/v1/staff/surveys/{id}/poster.pdf', { ...byId(id), parseAs: 'blob' })),
    },
  },
  questionnaires: {
    words: '问卷',
    none: '没有进行中的满意度调查',
    find: async (page) => (await listSurveys(page)).map((survey) => ({ ...survey, copies: survey.homes })),
    load: (id) => send(() => api.GET('/api/v1/staff/surveys/{id}/questionnaire.pdf', { ...byId(id), parseAs: 'blob' })),
  },
  forms: {
    words: '征询表',
    none: '没有进行中的意愿征询',
    find: (page) => listRunning(page).filter(({ kind }) => kind === 'willingness'),
    ...BALLOTS,
  },
  ballots: {
    words: '表决票',
    none: '没有进行中的表决',
    find: (page) => listRunning(page).filter(({ kind }) => kind !== 'willingness'),
    ...BALLOTS,
  },
  results: {
    words: '结果',
    none: '还没有结果',
    find: listLatestResults,
    load: (id) =>
      send(() =>
        api.GET('/api/v1/staff/motions/{id}/result.pdf', {
          params: { path: { id }, query: { part: 'wall' } },
          parseAs: 'blob',
        }),
      ),
  },
  posters: {
    words: '最新通知',
    none: '没有已发布的通知',
    find: ({ notices }) =>
      notices
        .filter(isPosted)
        .sort((a, b) => Date.parse(b.published_at!) - Date.parse(a.published_at!))
        .slice(0, 1),
    load: (id) => send(() => api.GET('/api/v1/staff/notices/{id}/poster.pdf', { ...byId(id), parseAs: 'blob' })),
  },
}

async function findSheets(source: Source | undefined, page: EstatePage): Promise<(Sheet & { source: Source })[]> {
  return source ? (await source.find(page)).map((sheet) => ({ ...sheet, source })) : []
}

/** Forms of half a page share a sheet with the next estate's. */
function describeSheets({ papers, pages, half_page }: Check): string {
  return `，${papers} 份，${half_page ? papers / 2 : pages} 张`
}

/** Downloads each estate's own paper, saves them as one file in the order of the list, and reports its sheets. */
export function newPrintBatch(paper: Paper, report: (sheets: number) => void): Batch {
  const files = new Map<string, Part[]>()

  async function plan(page: EstatePage): Promise<Plan> {
    const found = [...(await findSheets(paper, page)), ...(await findSheets(paper.also, page))]
    if (!found.length) return { note: paper.none }
    files.set(page.estate.id, [])
    const checks = await Promise.all(found.map(async ({ id, source }) => source.check?.(id)))
    const warnings = checks.flatMap((check) => check?.warnings.map(({ message }) => message) ?? [])

    async function run(): Promise<void> {
      const own: Part[] = []
      for (const [i, { id, source, copies = 1 }] of found.entries()) {
        const halves = checks[i]?.half_page ? checks[i].papers : undefined
        own.push({ file: await source.load(id), copies, halves })
      }
      files.set(page.estate.id, own)
    }
    const note = joinTitles(found) + checks.map((check) => (check ? describeSheets(check) : '')).join('')
    return { note, warnings: [...warnings, ...found.flatMap((one) => one.caveat_text || [])], run }
  }

  async function finish(): Promise<void> {
    const { joinPdfs } = await import('./joinPdfs')
    const ready = [...files.values()].filter((own) => own.length)
    const name = `${ready.length}个小区的${paper.words}${dateOf()}`
    const { file, pages } = await joinPdfs(ready.flat(), name)
    saveBlob(file, `${name}（共${pages}张，请单面打印）.pdf`)
    report(pages)
  }

  return { plan: planByPage(plan), finish }
}
