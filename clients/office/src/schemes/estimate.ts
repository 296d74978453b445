import { yuan } from '../words'

type Content = { state?: string; estimate_fen?: number }

/** An estimate that was left out is stored as 0. With the contents, the text says how many of them the sum lacks. */
export function describeEstimate(fen: number, contents: Content[] = []): string {
  if (!fen) return '未估算'
  const unknown = contents.filter((content) => content.state === 'planned' && !content.estimate_fen).length
  return `${yuan(fen)} 元${unknown ? `（另有 ${unknown} 项未估算）` : ''}`
}
