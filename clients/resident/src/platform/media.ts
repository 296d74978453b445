// Pictures, recordings, telephone and documents of the phone.
import { ref } from 'vue'
import { choosePhotos, shrinkPhoto } from './camera'
// #ifdef MP-WEIXIN
import { download } from './download'
// #endif
import { explainFailure, isCancelled, offerStep, showFailure, type Failure } from './failure'
// #ifdef H5
import { retryDownload } from './busy'
import { OWN_HEADER } from './firewall'
// #endif

/** shrinking is true between the choice of photos and their small copies. */
export const shrinking = ref(false)

/** takePictures opens the camera or the album, and returns the paths of the chosen pictures, shrunk. */
export async function takePictures(most: number): Promise<string[]> {
  const chosen = await choosePhotos(most).catch((failure) => (explainFailure(failure, '相机', '不拍照片也能交。'), []))
  if (!chosen.length) return []
  const paths: string[] = []
  let unreadable = 0
  shrinking.value = true
  for (const path of chosen) await shrinkPhoto(path).then((small) => paths.push(small), () => unreadable++)
  shrinking.value = false
  if (unreadable) showFailure(`有${unreadable}张照片打不开`, '可能是文件坏了，或者手机不认这种格式。请重新拍一张。')
  return paths
}

export function dial(number: string): void {
  const fail = (failure: Failure) => isCancelled(failure) || showFailure('电话没有拨出去', `请用手机直接拨 ${number}`)
  uni.makePhoneCall({ phoneNumber: number, fail })
}

const askAgain = '请再点一次。还不行，可以到社区看纸质的。'

/** openDocument shows a document or picture whose address needs no log-in, or says why it does not. */
export async function openDocument(url: string): Promise<void> {
  // #ifdef H5
  if (await isServed(url)) return offerTab(url)
  // #endif
  // #ifdef MP-WEIXIN
  const path = await download(url)
  if (path) return showFile(path)
  // #endif
  showFailure('文件没有下载下来', askAgain)
}

// #ifdef H5
/** isServed reads only the head of the answer, so that no error page is opened as a document. */
function isServed(url: string): Promise<boolean> {
  return retryDownload(() => fetchHead(url), (answer) => answer.status).then(
    (answer) => answer.ok && answer.headers.has(OWN_HEADER),
    () => false,
  )
}

function fetchHead(url: string): Promise<Response> {
  const request = new AbortController()
  const timer = setTimeout(() => request.abort(), 20_000)
  return fetch(url, { signal: request.signal }).finally(() => {
    clearTimeout(timer)
    request.abort()
  })
}

/** offerTab asks for a tap of its own: iOS opens no window once a request has come in between. */
function offerTab(url: string): void {
  const expires = Date.now() + 4 * 60_000 // a signed link lasts five minutes
  offerStep('文件准备好了', '手机可能会先下载，再打开。要是看不了，可以到社区看纸质的。', '打开', () => {
    if (Date.now() > expires) showFailure('等得太久，文件没有打开', askAgain)
    else if (!window.open(url, '_blank')) offerStep('新窗口没有打开', '可以就在这一页看，看完按返回。', '在这里看', () => location.assign(url))
  })
}
// #endif

// #ifdef MP-WEIXIN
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

/** Recorder is one recording. `stop` returns its path on the phone; both release the microphone. */
export interface Recorder {
  stop: () => Promise<string>
  cancel: () => void
}

/**
 * record begins to record, or throws where the phone cannot or may not. `onEnd` is called when the recording
 * has ended in any way, such as after a minute or by a failure; `stop` then tells the outcome.
 */
export async function record(onEnd: () => void = () => undefined): Promise<Recorder> {
  const { spoken, end } = await startRecorder()
  let running = true
  const ended = () => ((running = false), onEnd())
  spoken.then(ended, ended)
  function cancel() {
    if (running) end()
    running = false
  }
  return { stop: () => (cancel(), spoken), cancel }
}

async function startRecorder(): Promise<{ spoken: Promise<string>; end: () => void }> {
  // #ifdef MP-WEIXIN
  const manager = uni.getRecorderManager()
  return new Promise((started, notStarted) => {
    let live = false
    const end = () => void (live && ((live = false), manager.stop())) // once: a second stop is an error itself
    const spoken = new Promise<string>((done, fail) => {
      manager.onStop((r: { tempFilePath: string }) => ((live = false), done(r.tempFilePath)))
      manager.onError((failure: Failure) => (fail(failure), end()))
    })
    spoken.catch(notStarted)
    manager.onStart(() => ((live = true), started({ spoken, end })))
    manager.start({ format: 'mp3', duration: longest })
  })
  // #endif
  // #ifdef H5
  if (!window.MediaRecorder || !navigator.mediaDevices) throw { errMsg: 'NotSupportedError' }
  let stream: MediaStream | undefined
  const release = () => stream?.getTracks().forEach((track) => track.stop())
  try {
    stream = await navigator.mediaDevices.getUserMedia({ audio: true })
    const recorder = new MediaRecorder(stream!, { audioBitsPerSecond: 64_000 }) // in the browser's own format
    recorder.start()
    const end = () => (recorder.state !== 'inactive' && recorder.stop(), release())
    const timer = setTimeout(end, longest)
    const parts: Blob[] = []
    const spoken = new Promise<string>((done, fail) => {
      recorder.ondataavailable = ({ data }) => data.size && parts.push(data)
      recorder.onerror = () => fail({ errMsg: 'the recorder failed' })
      recorder.onstop = () =>
        parts.length ? done(URL.createObjectURL(new Blob(parts, { type: parts[0].type }))) : fail({ errMsg: 'no sound' })
    })
    return { spoken: spoken.finally(() => (clearTimeout(timer), release())), end }
  } catch (error) {
    release()
    throw { errMsg: String(error) }
  }
  // #endif
}
