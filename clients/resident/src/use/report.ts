// A report while it is made: over several screens, until it is handed in.
import { onHide, onUnload } from '@dcloudio/uni-app'
import { reactive, ref, watch } from 'vue'
import { answers, findWaiting } from '../api/write'
import { explainFailure, type Failure } from '../platform/failure'
import { record, type Recorder } from '../platform/media'
import { readStored, removeStored, writeStored } from '../platform/store'
import { isSecondTap } from '../platform/taps'
import type { Place } from '../report/place'
import { dropUpload, sendUp, usePictures, type Picture } from './files'

export const mostPictures = 6
const blank = {
  text: '',
  at: undefined as Place | undefined, // once chosen
  place: undefined as string | undefined, // once typed; until then the stairwell
  injury: false,
  secret: false,
  aboutCommunity: false,
  callable: false,
  phone: '',
}
// What was typed outlasts a closed app; pictures and recordings are the phone's own, and it drops them.
export const report = reactive({ ...blank, ...readStored<object>('draft.report') })
watch(report, () => (report.text ? writeStored('draft.report', report) : removeStored('draft.report')))
watch(() => !!findWaiting('report'), (waits) => !waits && answers.has('report') && clearReport())
export const photos = usePictures(mostPictures)

export const voice = ref<Picture>()
export const recording = ref(false)
export const voiceTrouble = ref('')
let recorder: Recorder | undefined
let starting = false
let left = false // the page, while the phone asked for the microphone

/**
 * speak begins a recording, or ends it and sends it up. It reports whether there is then one to hand in.
 * A double tap counts once: it would make an empty recording.
 */
export async function speak(): Promise<boolean> {
  if (starting || isSecondTap('speak')) return false
  if (recorder) return finishRecording()
  voiceTrouble.value = ''
  starting = true
  left = false
  try {
    recorder = await record(finishRecording)
    recording.value = true
    if (left) cancelRecording()
  } catch (failure) {
    explainVoice(failure as Failure)
  }
  starting = false
  return false
}

function cancelRecording(): void {
  recorder?.cancel()
  recorder = undefined
  recording.value = false
}

export async function finishRecording(): Promise<boolean> {
  const running = recorder
  if (!running) return false
  recorder = undefined
  const path = await running.stop().catch(explainVoice)
  recording.value = false // only now, or a report could be handed in without it
  if (!path) return false
  removeVoice()
  voice.value = { path }
  void sendUp(voice.value)
  return true
}

function explainVoice(failure: Failure): void {
  if (/NotSupported|NotFound/.test(failure.errMsg ?? '')) return void (voiceTrouble.value = '这部手机在这里录不了音，打字也行')
  explainFailure(failure, '麦克风', '打字也行。')
  voiceTrouble.value = '没有录上，打字也行'
}

/** releaseMicrophoneOnLeave keeps what was said when the page is covered, and drops it when the page is closed. */
export function releaseMicrophoneOnLeave(): void {
  onHide(() => ((left = true), finishRecording()))
  onUnload(() => ((left = true), cancelRecording()))
}

export function removeVoice(): void {
  if (voice.value) dropUpload(voice.value)
  voice.value = undefined
}

export function clearReport(): void {
  Object.assign(report, blank)
  photos.clear()
  removeVoice()
}
