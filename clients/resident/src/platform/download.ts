// Saving a file that the server makes, in two steps: WeChat hands a file on only within a tap.
import { retryDownload } from './busy'
import { hasOwnHeader } from './request'
import { transfer } from './transfer'
// #ifdef MP-WEIXIN
import { handOverFile } from './save'
// #endif

/** download fetches an address that needs no log-in; it gives the file's place on the phone, or none if it failed. */
export function download(address: string): Promise<string | undefined> {
  let url = address
  // #ifdef MP-WEIXIN
  url = ((import.meta.env.VITE_GONGDI_URL as string | undefined) ?? '') + address
  // #endif
  const attempt = () => transfer<Downloaded>((options) => uni.downloadFile({ url, ...options }))
  return retryDownload(attempt, (answer) => answer.statusCode).then(
    (answer) => (isOurFile(answer) ? answer.tempFilePath : undefined), // any answer is a success to WeChat
    () => undefined,
  )
}

type Downloaded = UniApp.DownloadSuccessData & { header?: object } // not every platform passes the headers on

const isOurFile = ({ statusCode, header }: Downloaded): boolean =>
  statusCode === 200 && (!header || hasOwnHeader(header))

/** saveDownload is a download in a browser; in WeChat, a file to send to oneself. */
export function saveDownload(path: string, name: string): void {
  // #ifdef H5
  Object.assign(document.createElement('a'), { href: path, download: name }).click()
  // #endif
  // #ifdef MP-WEIXIN
  handOverFile(path, name, '也可以到街道去拷一份。')
  // #endif
}
