// What a page needs on which one signs: the home's share with its plain lines, and a write on the version that it shows.
import { computed, onUnmounted, reactive, ref, watch } from 'vue'
import { call, type Schema } from '../api/call'
import { showDialog, withdrawDialog, type Dialog } from '../platform/dialog'
import { onPageLoad } from '../platform/params'
import { useQuery } from './query'
import { useWrite } from './write'

type Signature = Schema['LiftSignatureBody']

/** Declaration is a yes or a no, with the sheet that confirms it. `words` name it while it waits on the phone. */
export interface Declaration extends Pick<Dialog, 'title' | 'sum' | 'content' | 'confirm'> {
  accept: boolean
  words: string
}

/** useAgreement reads the page's `id` as a variant and its `home` as a home. `done` gets each stored declaration. */
export function useAgreement(kind: 'agreement' | 'consent', done: (signature: Signature) => void) {
  const id = ref('')
  const home = ref<string>()
  const { data: mine, failed, refresh } = useQuery(() => `share.${id.value}.${home.value ?? ''}`, loadShare)
  const write = reactive(useWrite<Signature>(() => `${kind}.${id.value}.${mine.value?.property_id}`, done))
  const isRevised = ref(false)
  let sheet: Dialog | undefined

  function loadShare() {
    return call('get', '/api/v1/lift-plans/{id}/my-share', {
      path: { id: id.value },
      query: { property_id: home.value },
    })
  }

  /** ask opens the sheet. Its answer names the version that was on the screen, whatever has arrived since. */
  function ask({ accept, words, ...question }: Declaration): void {
    if (!mine.value || write.running) return
    const path = { id: id.value, property_id: mine.value.property_id }
    const body = { accept, agreement_version: mine.value.version }
    const send = () =>
      kind === 'consent'
        ? write.submit(words, 'lift/consent', 'put', '/api/v1/lift-plans/{id}/consent/{property_id}', { path, body })
        : write.submit(words, 'lift/sign', 'put', '/api/v1/lift-plans/{id}/agreement/{property_id}', { path, body })
    sheet = { ...question, cancel: '再想想', isSheet: true, answered: (isSure) => isSure && send() }
    showDialog(sheet)
  }

  onPageLoad((page) => {
    id.value = page.id ?? ''
    home.value = page.home
    void refresh() // never a stored copy, which could be replaced while it is read
  })
  onUnmounted(() => sheet && withdrawDialog(sheet))
  watch(
    () => write.refused,
    (why) => why && refresh(), // there may be a newer version
  )
  watch(
    () => mine.value?.version,
    (_, before) => {
      if (!before) return
      isRevised.value = true
      write.refused = ''
    },
  )
  const params = computed(() => ({ id: id.value, home: mine.value?.property_id }))
  return { params, mine, isRevised, write, ask, failed, refresh }
}
