import type { Schema } from '../api/client'

export const WAYS = { official: '政务公众号', mini: '小程序' }
export type Way = keyof typeof WAYS

/** What the official account's form begins with; a stored secret is never shown. */
export const officialFormOf = (known?: Schema['SiteForm']) => ({
  appid: known?.web_appid ?? '',
  secret: '',
  public_url: known?.public_url ?? '',
  verify_file: known?.verify_file ?? '',
})
