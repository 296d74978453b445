// What a step found, and why. The console shows the same sentences, from causes.json.
import type { Schema } from '../../api/call'
import causes from './causes.json'

export type Step = Schema['PhoneCheckStep']['step']
type Cause = keyof typeof causes
export interface Finding {
  outcome: Schema['PhoneCheckStep']['outcome']
  cause?: Cause
  detail?: string
}

export const passed: Finding = { outcome: 'passed' }
export const failed = (cause: Cause): Finding => ({ outcome: 'failed', cause })
export const notTried = (cause?: Cause): Finding => ({ outcome: 'not_tried', cause })
export const sayCause = (finding?: Finding): string => (finding?.cause ? causes[finding.cause] : '')

const patterns: [RegExp, Cause][] = [
  [/domain list|errno 600002/i, 'domain'],
  [/ssl|tls|cert/i, 'certificate'],
  [/wechat_code_invalid/, 'other_account'],
  [/phone_code_invalid/, 'number_code'],
  [/wechat_unavailable/, 'wechat'],
  [/wechat_user_blocked/, 'blocked'],
  [/HTTP 413|too_large/, 'too_large'],
  [/file_(type|damaged|empty)/, 'format'],
  [/storage_/, 'storage'],
  [/^HTTP/, 'server'],
  [/not declared|errno 112$/i, 'undeclared'],
  [/privacy|errno 10[34]$/i, 'privacy'],
  [/errno 1400001$/, 'number_quota'],
  [/PhoneNumber:fail.*no permission/, 'number_closed'],
  [/(^|PhoneNumber:fail.*)user (deny|cancel)/, 'number_declined'],
  [/^version too low/, 'outdated'],
  [/^setClipboardData/, 'not_copied'],
  [/main switch|errno 20004$/i, 'switched_off'],
  [/template|errno 2000[123]$/i, 'template'],
  [/^(request|uploadFile|downloadFile):fail/, 'network'],
  [/^openDocument/, 'not_opened'],
  [/NotSupportedError|NotFoundError/, 'no_recorder'],
  [/auth|deny|denied|permission|NotAllowed/i, 'permission'],
]

/** diagnose finds the cause in WeChat's or the server's own words. */
export function diagnose(detail: string, otherwise: Cause = 'unknown'): Finding {
  return { ...failed(patterns.find(([pattern]) => pattern.test(detail))?.[1] ?? otherwise), detail }
}
