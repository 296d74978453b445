// Who holds the phone. WeChat says so, in the mini-program or through the official account; in a demo the stand-in does.
import { readStored, wipeStored, writeStored } from './store'

let throughOfficialAccount = false
// #ifdef H5
throughOfficialAccount = !!document.querySelector('meta[name="gongdi-login"][content="oauth"]')
const storesToken = takeHandedToken()

/** takeHandedToken moves the token of a fresh log-in from its cookie into the storage; false if it cannot be stored. */
function takeHandedToken(): boolean {
  // A trial on the local network has no HTTPS, and so no secure cookies.
  const [name, secure] = window.isSecureContext ? ['__Host-gongdi-token', '; Secure'] : ['gongdi-token', '']
  const token = new RegExp(`(?:^|; )${name}=([\\w-]+)`).exec(document.cookie)?.[1]
  if (!token) return true
  document.cookie = `${name}=; Path=/; Max-Age=0${secure}`
  writeStored('token', token)
  return readStored('token') === token
}

/** leaveForLogIn sends the browser to WeChat, which leads back to this page. It never resolves. */
function leaveForLogIn(): Promise<string> {
  if (!storesToken || !navigator.onLine) return Promise.reject(new Error('no log-in'))
  location.replace('/oauth/start?to=' + encodeURIComponent(location.hash.slice(1)))
  return new Promise(() => undefined)
}
// #endif

/** inWechatBrowser: a web page in WeChat gets no phone number, sends no reminders and saves no files. */
export const inWechatBrowser = throughOfficialAccount

/** loginCode gets the code that the server changes for a token; nobody sees it. */
export function loginCode(): Promise<string> {
  // #ifdef MP-WEIXIN
  return new Promise((done, fail) => uni.login({ provider: 'weixin', success: (r) => done(r.code), fail }))
  // #endif
  // #ifdef H5
  return inWechatBrowser ? leaveForLogIn() : askStandIn('codes', { openid: standInPerson() })
  // #endif
}

/** standInPerson is the made-up WeChat user of this browser. */
export function standInPerson(): string {
  const known = readStored<string>('person')
  if (known) return known
  const made = 'phone-' + Math.random().toString(36).slice(2, 12)
  writeStored('person', made)
  return made
}

/** standInPhone gets the code of a phone number, as WeChat's own panel does in the mini-program. */
export function standInPhone(phone: string): Promise<string> {
  return askStandIn('phone-codes', { openid: standInPerson(), phone })
}

function askStandIn(what: string, data: object): Promise<string> {
  return new Promise((done, fail) =>
    uni.request({
      url: '/_standin/' + what,
      method: 'POST',
      data,
      success: (r) => (r.statusCode === 200 ? done((r.data as { code: string }).code) : fail(new Error('no code'))),
      fail: () => fail(new Error('no answer')),
    }),
  )
}

// #ifdef H5
/** becomePerson takes somebody else's phone. */
export function becomePerson(openid: string): void {
  wipeStored()
  writeStored('person', openid)
  uni.reLaunch({ url: '/pages/home/index' })
}
// #endif
