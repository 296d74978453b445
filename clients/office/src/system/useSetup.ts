import { computed, reactive, ref, shallowRef } from 'vue'
import { useAction } from '../api/action'
import { api, want, type Schema } from '../api/client'
import { Refusal } from '../api/refusal'
import { session } from '../api/session'
import { isConfirmed, newPassphrase, NOT_CONFIRMED, type BackupForm } from './backup'
import { site } from './site'
import { officialFormOf, type Way } from './wechat'

export const STEPS = ['县和街道', '管理员和工作人员', '数据备份', '微信接入（可跳过）', '社区和账号（可跳过）']
const [AREA, ACCOUNTS, BACKUP, WECHAT, COMMUNITIES] = [0, 1, 2, 3, 4]

const refuseField = (location: string, message: string) =>
  new Refusal(422, 'invalid_request', '填写的内容有误，请检查后重试', 0, { errors: [{ location, message }] })

/** The steps of the first start. The server checks each, and stores them together before the communities. */
export function useSetup(linkCode: string) {
  const step = ref(AREA)
  const finished = computed(() => step.value === COMMUNITIES)
  const known = shallowRef<Schema['StaffSetupCheckBody']>()
  const form = reactive({
    code: linkCode,
    area: { county_name: '', county_code: '', street_name: '', street_code: '', contact: '' },
    accounts: ['系统管理员', '工作人员一', '工作人员二'].map((title) => ({
      title,
      name: '',
      username: '',
      password: '',
      again: '',
    })),
    backup: { folder: '', passphrase: newPassphrase(), lastFour: '' } as BackupForm,
    wechat: { appid: '', secret: '', token: '', aes_key: '', public_url: '' },
    way: 'official' as Way,
    official: officialFormOf(),
    site: { sponsor: '', data_handler: '', icp_filing: '', police_filing: '', app_filing: '' },
  })
  const wayFixed = computed(() =>
    form.way === 'mini' ? known.value?.wechat_fixed : known.value?.form.fixed.includes('web_appid'),
  )
  const skipsWechat = computed(() => {
    const { appid, secret } = form.way === 'mini' ? form.wechat : form.official
    return step.value === WECHAT && !wayFixed.value && !appid && !secret
  })
  const areaFixed = computed(() => !!known.value?.fixed_area.street_code)

  const bodyUpTo = (last: number): Schema['Setup'] => ({
    code: form.code,
    area: form.area,
    site: form.site,
    ...(last >= ACCOUNTS && {
      accounts: form.accounts.map(({ name, username, password }) => ({ name, username, password })),
    }),
    ...(last >= BACKUP && { backup: { folder: form.backup.folder, passphrase: form.backup.passphrase } }),
    ...(last >= WECHAT && (form.way === 'mini' ? { wechat: form.wechat } : { official_account: form.official })),
  })
  const check = (body: Schema['Setup']) => want(api.POST('/api/v1/public/setup/check', { body }))

  async function loadKnown() {
    known.value = await check({ code: form.code })
    if (areaFixed.value) Object.assign(form.area, known.value.fixed_area)
    form.area.contact ||= known.value.fixed_area.contact ?? ''
    form.backup.folder ||= known.value.folder
    for (const field of Object.keys(form.site) as (keyof typeof form.site)[])
      form.site[field] = known.value.form.site[field] || form.site[field]
    form.official = officialFormOf(known.value.form)
    form.wechat.public_url = known.value.form.public_url
    if (known.value.wechat_fixed) form.way = 'mini'
  }

  async function next() {
    if (!known.value) await loadKnown()
    const mistyped = form.accounts.findIndex((account) => account.again !== account.password)
    if (step.value === ACCOUNTS && mistyped >= 0)
      throw refuseField(`accounts[${mistyped}].again`, '两次输入的密码不一致')
    if (step.value === BACKUP && !isConfirmed(form.backup)) throw new Refusal(422, 'invalid_request', NOT_CONFIRMED)
    if (step.value === WECHAT) return complete(wayFixed.value ? BACKUP : WECHAT)
    await check(bodyUpTo(step.value))
    step.value++
  }

  async function complete(last: number) {
    await want(api.POST('/api/v1/public/setup', { body: bodyUpTo(last) }))
    site.value = undefined // the log-in page reads what was set
    step.value = COMMUNITIES
  }

  /** Runs requests as the administrator who was just created. The browser does not store that session. */
  async function asAdministrator(work: () => Promise<void>): Promise<void> {
    const { username, password } = form.accounts[0]!
    const body = { username: username.trim(), password }
    session.token = (await want(api.POST('/api/v1/staff/session', { body }))).token
    try {
      await work()
    } finally {
      await api.DELETE('/api/v1/staff/session').catch(console.error) // without a connection it ends by itself
      session.token = ''
    }
  }

  const action = useAction((work: () => Promise<unknown>) => work())
  if (linkCode) void action.run(loadKnown)
  return {
    step,
    finished,
    known,
    form,
    areaFixed,
    wayFixed,
    skipsWechat,
    asAdministrator,
    busy: action.busy,
    refused: action.refused,
    next: () => action.run(next),
    back: () => action.run(async () => step.value--),
    skipWechat: () => action.run(() => complete(BACKUP)),
    checkFolder: async () => (await check(bodyUpTo(BACKUP))).disk,
    checkWechat: () => check(bodyUpTo(WECHAT)),
  }
}
