// A file on its way up or down is given up when it stands still, not because it takes long.
import type { Failure } from './failure'

const longestPause = 60_000 // milliseconds
const longestTransfer = 10 * 60_000 // as on the server

/** Watcher follows a transfer, and is given the function that ends it. */
export interface Watcher {
  progressed?: (percent: number) => void
  started?: (abort: () => void) => void
  /** paused is called when a busy server has refused the transfer, which starts again by itself or on `resume`. */
  paused?: (resume: () => void) => void
}
interface Task {
  abort: () => void
  onProgressUpdate: (listener: (update: { progress: number }) => void) => void
}
interface Options<T> {
  timeout: number
  success: (result: T) => void
  fail: (failure: Failure) => void
}

/** transfer runs uni.uploadFile or uni.downloadFile, and throws its failure. */
export function transfer<T>(start: (options: Options<T>) => Task, watcher: Watcher = {}): Promise<T> {
  let timer: ReturnType<typeof setTimeout> | undefined
  return new Promise<T>((success, fail) => {
    const task = start({ timeout: longestTransfer, success, fail })
    function giveUp() {
      fail({ errMsg: 'timeout' })
      task.abort()
    }
    timer = setTimeout(giveUp, longestPause)
    task.onProgressUpdate(({ progress }) => {
      clearTimeout(timer)
      // At 100 % the last bytes are still in the phone's buffers, and the server has yet to work.
      timer = setTimeout(giveUp, progress < 100 ? longestPause : 3 * longestPause)
      watcher.progressed?.(progress)
    })
    watcher.started?.(() => task.abort())
  }).finally(() => clearTimeout(timer))
}
