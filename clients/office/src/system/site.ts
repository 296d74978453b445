import { shallowRef } from 'vue'
import { api, want, type Schema } from '../api/client'

export const SITE_LABELS: Record<keyof Schema['Site'], string> = {
  sponsor: '主办单位',
  data_handler: '个人信息处理者',
  icp_filing: 'ICP 备案号',
  police_filing: '公安联网备案号',
  app_filing: '政务应用程序备案号',
}

/** The sponsor and the filing numbers, read once for all pages. */
export const site = shallowRef<Schema['PublicSiteBody']>()

export async function loadSite() {
  site.value = await want(api.GET('/api/v1/public/site'))
}
