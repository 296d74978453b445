import { want } from './client'

export interface Section {
  page: string
  heading: string
  address: string
}

let sections: Section[] | undefined

/** The headings of the Chinese manual, loaded once. */
export async function loadSections(): Promise<Section[]> {
  const read = async (response: Response) => ({ response, data: response.ok ? await response.json() : undefined })
  sections ??= await want<Section[]>(fetch('/manual/sections.json').then(read))
  return sections
}
