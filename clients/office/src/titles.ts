// The names of papers and files that are made from a clerk's title.

const PAPER_WORDS = /(的|公告|通告|公示|通知|结果|[。？?\s])+$/

/** Appends a paper's name, such as 结果公示, to a title. Nothing that the title ends with is said twice. */
export function nameAfter(title: string, paper: string): string {
  const stem = title.replace(PAPER_WORDS, '')
  for (let shared = paper.length; shared > 1; shared--)
    if (stem.endsWith(paper.slice(0, shared))) return stem + paper.slice(shared)
  return stem + (stem.startsWith('关于') && !stem.includes('的') ? '的' : '') + paper
}
