import type { Schema } from '../api/client'

export type Signature = Schema['LiftSignatureBody']
export type HomeState = Schema['LiftHomeStateBody']
/** File ids of papers, by signature. */
export type Scans = Record<string, string[]>

export const PAPERS: Record<Signature['kind'], string> = { agreement: '费用分摊协议', consent: '占用专有部分同意书' }

export const scanPath = (planId: string, paperId: string, file: string) =>
  `/api/v1/staff/lift-plans/${planId}/signatures/${paperId}/scans/${file}`
export const scanPaths = (planId: string, scans: Scans, signature?: Signature) =>
  signature ? (scans[signature.id] ?? []).map((file) => scanPath(planId, signature.id, file)) : []
