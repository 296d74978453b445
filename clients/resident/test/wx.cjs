// The object `wx`, as strict as WeChat's documentation. What WeChat would refuse or do badly is noted as a fault.
const device = {
  platform: 'android',
  brand: 'HUAWEI',
  model: 'ELS-AN00',
  system: 'Android 10',
  version: '8.0.50',
  SDKVersion: '2.32.3',
  language: 'zh_CN',
  windowWidth: 360,
  windowHeight: 640,
  statusBarHeight: 24,
  fontSizeScaleFactor: 1,
  safeArea: {},
}
const deviceCalls =
  'getSystemInfoSync getWindowInfo getDeviceInfo getAppBaseInfo getSystemSetting getAppAuthorizeSetting'
const ignoredCalls = `onAppShow onAppHide onThemeChange onPageNotFound onWindowResize
  onKeyboardHeightChange`
// Of the functions here, those that WeChat's guide to HarmonyOS lists as unsupported.
const absentOnHarmony = ['setInnerAudioOption', 'offNetworkStatusChange', 'onThemeChange']
const maxSpeechLength = 50 // characters of one request to the speech plugin
const onlyInTap = ['requestSubscribeMessage', 'shareFileMessage', 'openSetting']
const needPrivacyConsent = ['chooseMedia', 'setClipboardData', 'record', 'phone']

/** rules say, by call, what is wrong with its options. */
const rules = {
  chooseImage: () => 'is retired: use chooseMedia',
  setClipboardData: (o) => typeof o.data !== 'string' && 'needs a string',
  openDocument: (o) => !(o.fileType && o.showMenu) && 'needs fileType and showMenu',
  requestSubscribeMessage: ({ tmplIds }, { longTerm = [] }) =>
    (tmplIds.length > 3 && 'asks for more than three templates') ||
    (new Set(tmplIds.map((id) => longTerm.includes(id))).size > 1 && 'mixes long-term and one-time templates'),
}

function wrongInRequest(o, { debugging }) {
  const url = debugging ? o.url.replace(/^https?:\/\/[^/]+/, '') : o.url // debug mode skips the domain check
  if (!/^(https:\/\/[\w.-]+)?\/api\/v1\//.test(url)) return 'of ' + o.url // without a host: built for no server yet
  if (!['GET', 'POST', undefined].includes(o.method)) return 'by ' + o.method // a firewall passes no other
  return Object.keys(o.header ?? {}).some((k) => /^(referer|user-agent)$/i.test(k)) && "sets a header that is WeChat's"
}
for (const name of ['request', 'uploadFile', 'downloadFile']) rules[name] = wrongInRequest

const smallPrint = ['showModal', 'showToast', 'showLoading', 'showActionSheet']
for (const name of smallPrint) rules[name] = () => 'has type that is too small: use showDialog'

// The other ways to the network. They must exist here: a library tries one only where it finds it.
const otherNetwork = `preloadAssets loadFontFace connectSocket createTCPSocket createUDPSocket sendBeacon
  reportAnalytics reportEvent reportMonitor reportPerformance playBackgroundAudio`.split(/\s+/)
for (const name of otherNetwork) rules[name] = (o) => 'may reach a third party: ' + JSON.stringify(o)

/** makeQuery has no layout to measure: a screen fills the window, and its foot is `chosen.footHeight` high. */
function makeQuery({ footHeight = 100 }) {
  const heights = { '.phone': device.windowHeight, '.page': device.windowHeight - footHeight }
  const found = []
  const add = (height) => (found.push(height ? { height, bottom: height } : null), query)
  const query = {
    in: () => query,
    select: (selector) => ({ boundingClientRect: () => add(heights[selector]) }),
    exec: (done) => void setTimeout(() => done(found)),
  }
  return query
}

/** findFailure returns why a call fails. Until one has agreed to the privacy guide, WeChat's own panel asks first. */
function findFailure(name, { chosen, calls, state }) {
  if (chosen.fails?.[name] || state.hasAgreed || !needPrivacyConsent.includes(name)) return chosen.fails?.[name]
  calls.push({ name: 'privacyPanel' })
  state.hasAgreed = !chosen.refusesPrivacy
  return state.hasAgreed ? undefined : { errMsg: name + ':fail privacy permission is not authorized', errno: 104 }
}
exports.findFailure = findFailure

function makeRecorder(chosen, calls, state) {
  const on = {}
  return {
    onStart: (f) => (on.start = f),
    onStop: (f) => (on.stop = f),
    onError: (f) => (on.error = f),
    start() {
      const failure = findFailure('record', { chosen, calls, state })
      setTimeout(() => (failure ? on.error(failure) : on.start()))
    },
    stop() {
      calls.push({ name: 'stopRecorder' })
      setTimeout(() => on.stop({ tempFilePath: 'wxfile://voice.mp3' }))
    },
  }
}

/** makePlayer plays a sound for a moment, or until it is stopped if `chosen.playsOn`. */
function makePlayer(chosen, calls) {
  const on = {}
  let timer
  const player = {
    onEnded: (f) => (on.ended = f),
    onStop: (f) => (on.stop = f),
    onError: (f) => (on.error = f),
    play() {
      calls.push({ name: 'play', src: player.src })
      if (!chosen.playsOn) timer = setTimeout(() => (chosen.fails?.play ? on.error(chosen.fails.play) : on.ended()))
    },
    stop() {
      clearTimeout(timer)
      setTimeout(() => on.stop())
    },
  }
  return player
}

/** makeSpeechPlugin returns 微信同声传译. The address of a sound is its text. */
exports.makeSpeechPlugin = ({ chosen, faults }) => ({
  textToSpeech({ content, success, fail }) {
    const isWrong = !content.trim() || content.length > maxSpeechLength
    if (isWrong) faults.push(`textToSpeech of ${content.length} characters`)
    const failure = isWrong ? { retcode: -20002, msg: 'wrong content' } : chosen.fails?.textToSpeech
    setTimeout(() => (failure ? fail(failure) : success({ retcode: 0, filename: content })))
  },
})

/**
 * makeWx returns `wx` for one phone. `answer` stands for the server: nothing, or {errMsg}, is a failure.
 * `chosen.fails` makes calls fail, by name. `state` is shared with the pages: {tapped, hasAgreed, online, listeners}.
 */
exports.makeWx = ({ answer, chosen, faults, calls, stored, state, router }) => {
  /** api makes a call that answers later; `work` returns its result, or throws its failure. */
  const api =
    (name, work = () => ({})) =>
    (o = {}) => {
      calls.push({ name, ...o })
      const outsideTap = onlyInTap.includes(name) && !state.tapped
      const wrong = (outsideTap && 'outside of a tap') || rules[name]?.(o, chosen) || (!o.fail && 'would fail silently')
      if (wrong) faults.push(`${name} ${wrong}`)
      const failure = outsideTap
        ? { errMsg: name + ':fail can only be invoked by user TAP gesture.' }
        : findFailure(name, { chosen, calls, state })
      const end = (way) => (result) => setTimeout(() => (o[way]?.(result), o.complete?.(result)))
      const outcome = failure ? Promise.reject(failure) : Promise.resolve().then(() => work(o))
      outcome.then(end('success'), (e) => (e.errMsg ? end('fail')(e) : faults.push(`${name}: ${e.stack}`)))
    }
  const send = (name) =>
    api(name, async (o) => {
      const result = state.online ? await answer(name, o) : undefined
      return result?.statusCode ? result : Promise.reject(result ?? { errMsg: name + ':fail' })
    })
  async function subscribe({ tmplIds }) {
    const results = Object.fromEntries(tmplIds.map((id) => [id, chosen.consent ?? 'accept']))
    await chosen.subscribe?.(results)
    return { errMsg: 'requestSubscribeMessage:ok', ...results }
  }
  const isPicture = ({ src }) =>
    /\.(jpg|png)$/.test(src)
      ? { width: 4032, height: 3024, type: src.endsWith('png') ? 'png' : 'jpeg' }
      : Promise.reject({ errMsg: 'getImageInfo:fail invalid' })
  // A made-up photo has 5.7 MB; its copies carry their size in their names.
  const copyOf = (width, quality) => ({ tempFilePath: `wxfile://${Math.round((width * width * quality) / 4)}.jpg` })
  const compress = (o) => (o.src.endsWith('jpg') ? copyOf(o.compressedWidth, o.quality / 100) : { tempFilePath: o.src })
  const makeCanvas = () => ({
    createImage: () => ({
      set src(_) {
        setTimeout(this.onload)
      },
    }),
    getContext: () => ({ fillRect() {}, drawImage() {} }),
  })
  const startTask = (name) => (o) => {
    send(name)(o)
    return { abort: () => o.fail({ errMsg: name + ':fail abort' }), onProgressUpdate: (f) => f({ progress: 50 }) }
  }
  const recorder = makeRecorder(chosen, calls, state)
  const nothing = () => undefined
  const isHarmony = chosen.device?.platform === 'ohos'

  // A plain object: uni-app copies its members with for-in.
  const wx = {
    env: { USER_DATA_PATH: 'wxfile://usr' },
    getStorageSync: (key) => stored.get(key) ?? '',
    setStorageSync: (key, value) => void stored.set(key, value),
    removeStorageSync: (key) => void stored.delete(key),
    getStorageInfoSync: () => ({ keys: [...stored.keys()] }),
    login: api('login', async () => ({ code: (await chosen.login?.()) ?? 'code' })),
    requestSubscribeMessage: api('requestSubscribeMessage', subscribe),
    chooseMedia: api('chooseMedia', () => ({
      tempFiles: (chosen.photos ?? ['wxfile://a.jpg']).map((tempFilePath) => ({ tempFilePath })),
    })),
    openPrivacyContract: api('openPrivacyContract'),
    compressImage: api('compressImage', compress),
    createOffscreenCanvas: makeCanvas,
    canvasToTempFilePath: api('canvasToTempFilePath', (o) => copyOf(o.destWidth, o.quality)),
    getImageInfo: api('getImageInfo', isPicture),
    getNetworkType: api('getNetworkType', () => ({ networkType: state.online ? '4g' : 'none' })),
    createSelectorQuery: () => makeQuery(chosen),
    getFileSystemManager: () => ({
      writeFileSync: nothing,
      getFileInfo: api('getFileInfo', (o) => ({ size: Number(/\d+/.exec(o.filePath) ?? 5_700_000) })),
      unlink: api('unlink'),
      readFile: api('readFile', () => ({ data: chosen.file ?? '%PDF-' })),
    }),
    getRecorderManager: () => recorder,
    createInnerAudioContext: () => makePlayer(chosen, calls),
    setInnerAudioOption: api('setInnerAudioOption'),
    onNetworkStatusChange: (f) => void state.listeners.add(f),
    offNetworkStatusChange: (f) => void state.listeners.delete(f),
    canIUse: (name) => !isHarmony || !absentOnHarmony.includes(name),
    nextTick: (f) => setTimeout(f),
    getLaunchOptionsSync: () => ({}),
    getEnterOptionsSync: () => ({}),
    getAccountInfoSync: () => ({ miniProgram: { envVersion: chosen.version ?? 'release' } }),
    onError: (f) => void (state.onError = f),
    onUnhandledRejection: (f) => void (state.onUnhandledRejection = f),
  }
  for (const name of ['request', 'uploadFile', 'downloadFile']) wx[name] = startTask(name)
  for (const name of Object.keys(router)) wx[name] = api(name, router[name])
  const plain =
    'chooseImage makePhoneCall openDocument openSetting pageScrollTo previewImage setClipboardData shareFileMessage'
  for (const name of plain.split(' ')) wx[name] = api(name)
  for (const name of [...smallPrint, ...otherNetwork]) wx[name] = api(name)
  for (const name of deviceCalls.split(' ')) wx[name] = () => ({ ...device, ...chosen.device })
  for (const name of ignoredCalls.split(/\s+/)) wx[name] = nothing
  if (['windows', 'mac'].includes(chosen.device?.platform)) {
    delete wx.shareFileMessage
    wx.saveFileToDisk = api('saveFileToDisk')
  }
  if (isHarmony) for (const name of absentOnHarmony) delete wx[name]
  return wx
}
