// Pictures, recordings, telephone and documents of the phone.
import { explainFailure, isCancelled, offerStep, showFailure, type Failure } from './failure'

/** takePictures opens the camera or the album, and gives the chosen pictures' places on the phone. */
export function takePictures(most: number): Promise<string[]> {
  return new Promise((done) => {
    const fail = (failure: Failure) => (explainFailure(failure, '相机', '不拍照片也能交。'), done([]))
    // #ifdef MP-WEIXIN
    uni.chooseMedia({
      count: most,
      mediaType: ['image'],
      sizeType: ['compressed'],
      sourceType: ['camera', 'album'],
      success: (r) => done(r.tempFiles.map((f) => f.tempFilePath)),
      fail,
    })
    // #endif
    // #ifdef H5
    uni.chooseImage({ count: most, sizeType: ['compressed'], success: (r) => done([r.tempFilePaths].flat()), fail })
    // #endif
  })
}

export function dial(number: string): void {
  const fail = (failure: Failure) => isCancelled(failure) || showFailure('电话没有拨出去', `请用手机直接拨 ${number}`)
  uni.makePhoneCall({ phoneNumber: number, fail })
}

/** openDocument shows a document or picture whose address needs no log-in. */
export function openDocument(url: string): void {
  // #ifdef H5
  window.open(url, '_blank')
  // #endif
  // #ifdef MP-WEIXIN
  const server = (import.meta.env.VITE_GONGDI_URL as string | undefined) ?? ''
  uni.downloadFile({
    url: server + url,
    // WeChat calls it a success whatever the server answers.
    success: (r) => (r.statusCode === 200 ? showFile(r.tempFilePath) : showFailure('文件没有下载下来', askAgain)),
    fail: () => offerStep('文件没有下载下来', '可能是网不好。', '再试一次', () => openDocument(url)),
  })
  // #endif
}

// #ifdef MP-WEIXIN
const askAgain = '请再点一次。还不行，可以到社区看纸质的。'

/** showFile opens what the office uploads or prints: a picture, or else a document. The file may have no ending. */
function showFile(filePath: string): void {
  const fail = () => showFailure('文件打不开', askAgain)
  const open = (fileType: string) => uni.openDocument({ filePath, fileType, showMenu: true, fail })
  uni.getImageInfo({
    src: filePath,
    success: () => uni.previewImage({ urls: [filePath], fail }),
    fail: () =>
      uni.getFileSystemManager().readFile({
        filePath,
        encoding: 'latin1',
        success: ({ data }) => open(detectType(data as string)),
        fail: () => open('pdf'),
      }),
  })
}

/** Word and Excel files are zip archives, which name their parts in plain text. */
function detectType(content: string): string {
  if (!content.startsWith('PK')) return 'pdf'
  return content.includes('xl/workbook') ? 'xlsx' : 'docx'
}
// #endif

const longest = 60_000 // milliseconds of one recording

/** Recorder is one recording; `stop` gives its place on the phone. */
export interface Recorder {
  stop: () => Promise<string>
}

/** record begins to record, or throws where the phone cannot or may not. */
export async function record(): Promise<Recorder> {
  // #ifdef MP-WEIXIN
  const manager = uni.getRecorderManager()
  return new Promise((started, notStarted) => {
    const spoken = new Promise<string>((done, fail) => {
      manager.onStop((r: { tempFilePath: string }) => done(r.tempFilePath))
      manager.onError((failure: Failure) => (notStarted(failure), fail(failure)))
    })
    spoken.catch(() => undefined) // whoever stops the recording is told
    manager.onStart(() => started({ stop: () => (manager.stop(), spoken) }))
    manager.start({ format: 'mp3', duration: longest })
  })
  // #endif
  // #ifdef H5
  const stream = await navigator.mediaDevices.getUserMedia({ audio: true })
  const recorder = new MediaRecorder(stream, { mimeType: 'audio/mp4' })
  const ended = new Promise<string>((done) => {
    recorder.ondataavailable = (e) => done(URL.createObjectURL(e.data))
  })
  recorder.start()
  const stop = () => {
    recorder.stop()
    stream.getTracks().forEach((t) => t.stop())
    return ended
  }
  return { stop }
  // #endif
}
