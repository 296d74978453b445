// Pictures of the office's server. An <image> sends no token, so it takes a signed link.
import { showFailure } from './failure'

/** pictureAddress turns a signed link into an address that an <image> can load. */
export function pictureAddress(link: string): string {
  let server = (import.meta.env.VITE_GONGDI_URL as string | undefined) ?? ''
  // #ifdef H5
  server ||= location.origin // the framework would put the pages' own folder before a bare path
  // #endif
  return server + link
}

/** zoomPicture opens the viewer in which two fingers enlarge a picture. */
export function zoomPicture(link: string): void {
  uni.previewImage({ urls: [pictureAddress(link)], fail: () => showFailure('大图没有打开', '请再试一次。') })
}
