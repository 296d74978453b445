import { api, want } from '../api/client'
import { Refusal } from '../api/refusal'
import type { NoticeDraft } from './kinds'

/** The publicity notice of a scheme's present version, which residents must be able to read. */
export async function schemeNotice(id: string): Promise<Partial<NoticeDraft>> {
  const scheme = await want(api.GET('/api/v1/staff/schemes/{id}', { params: { path: { id } } }))
  if (scheme.status === 'withdrawn') throw new Refusal(409, '', '这个方案已经撤回，不能公示。')
  if (!scheme.published_at) throw new Refusal(409, '', '方案的这一版还是草稿。请在方案页面点“公布并公示”。')
  return {
    kind: 'publicity',
    subject: 'renovation_scheme',
    about: { type: 'scheme', id, version: scheme.version },
    audience: scheme.scope,
    title: scheme.publicity!.title,
    body: scheme.publicity!.text,
  }
}
