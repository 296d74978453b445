// Reading aloud, in the order in which a screen is seen.
import { ref } from 'vue'
import { showDialog } from './dialog'
import { showFailure } from './failure'
// #ifdef H5
import { inWechatBrowser } from './login'
// #endif
import { readStored, writeStored } from './store'

export const speaking = ref(false)
let possible = false

// #ifdef MP-WEIXIN
interface Speech {
  textToSpeech: (o: { lang: string; tts: boolean; content: string; success: (r: { filename: string }) => void; fail: () => void }) => void
}
declare const requirePlugin: (name: string) => Speech
// WeChat's plugin 微信同声传译 is there only where the office has added it: see docs/operate/miniprogram.md.
// The server fills the version in after the build; a plain condition would be compiled away.
const plugin = /./.test(import.meta.env.VITE_SPEECH ?? '') ? requirePlugin('WechatSI') : undefined
possible = !!plugin
declare const wx: { setInnerAudioOption: (o: { obeyMuteSwitch: boolean }) => void }
const player = plugin && uni.createInnerAudioContext()
let played: (heard: boolean) => void = () => undefined
if (player) {
  wx.setInnerAudioOption({ obeyMuteSwitch: false }) // or an iPhone that is set to silent reads without a sound
  player.onEnded(() => played(true))
  player.onStop(() => played(true))
  player.onError(() => played(false))
}
// #endif
// #ifdef H5
possible = 'speechSynthesis' in window && !inWechatBrowser
// #endif
export const canSpeak = possible

/** readAloud reads sentence after sentence; a second tap ends it. */
export async function readAloud(words: string[]): Promise<void> {
  const said = words.filter(Boolean)
  // #ifdef H5
  const speech = window.speechSynthesis
  speech.cancel()
  if (speaking.value) return void (speaking.value = false)
  // Only a voice of the device itself: others are asked of an outside host.
  const voice = speech.getVoices().find((v) => v.localService && v.lang.startsWith('zh'))
  if (!voice) return void showFailure('这个浏览器不会朗读', '可以请家里人念，或者在微信里打开。')
  const sentence = new SpeechSynthesisUtterance(said.join('。'))
  Object.assign(sentence, { voice, lang: 'zh-CN', rate: 0.85, onend: () => (speaking.value = false) })
  speaking.value = true
  speech.speak(sentence)
  // #endif
  // #ifdef MP-WEIXIN
  player!.stop()
  if (speaking.value) return void (speaking.value = false)
  if (!(await agreed())) return
  speaking.value = true
  for (const sentence of said.flatMap((words) => words.match(piece) ?? [])) {
    if (!speaking.value) return
    if (await play(sentence)) continue
    showFailure('没有读出来', '可能是网不好，请再点一次“朗读”。')
    break
  }
  speaking.value = false
  // #endif
}

// #ifdef MP-WEIXIN
/** agreed asks once whether the words of a screen may go to WeChat's speech service. */
async function agreed(): Promise<boolean> {
  if (readStored<boolean>('speech')) return true
  const content = '朗读要把这一页的文字交给微信的语音服务。同意吗？'
  const yes = await new Promise<boolean>((done) =>
    showDialog({ title: '朗读', content, confirm: '同意', cancel: '不用了', answered: done }),
  )
  if (yes) writeStored('speech', true)
  return yes
}

const piece = /[^]{1,300}/g // what the plugin takes at once

function play(sentence: string): Promise<boolean> {
  return new Promise((done) =>
    plugin!.textToSpeech({
      lang: 'zh_CN',
      tts: true,
      content: sentence,
      success: (r) => {
        if (!speaking.value) return done(true)
        played = done
        player!.src = r.filename
        player!.play()
      },
      fail: () => done(false),
    }),
  )
}
// #endif
