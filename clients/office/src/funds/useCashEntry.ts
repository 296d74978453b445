import { computed, reactive, ref, shallowRef, watch } from 'vue'
import { useAction } from '../api/action'
import { uploadFiles } from '../api/files'
import { dateOf } from '../words'
import type { Source } from './purpose'
import { enterReceipt, findDues, listChoices, MOST_ROUNDED_UP, proposeSource, type Due, type Till } from './till'
import type { Voucher } from './twins'

const newForm = () => ({
  door: '',
  amount: undefined as number | undefined,
  source: 'cash' as Source,
  reference: '',
  note: '',
  files: [] as File[],
})

/** The state of one payment from its typed door to its voucher. */
export function useCashEntry(till: Till) {
  const form = reactive(newForm())
  const day = ref('') // empty for today; it stays for the next payments
  const due = shallowRef<Due>()
  const choices = shallowRef<Due[]>() // of a door that names no single due
  const corrected = shallowRef<Voucher>()
  const entered = shallowRef<{ label: string; voucher: Voucher }>()
  const isConfirmed = ref(false)
  let dayBeforeCorrection = ''
  let fileIds: string[] | undefined // a retry sends the same request, so that the server enters it once
  watch(
    () => form.files,
    () => (fileIds = undefined),
  )

  const open = computed((): number => due.value?.open.find((part) => part.source === form.source)?.amount_fen ?? 0)
  const excess = computed((): number => (due.value ? Math.max((form.amount ?? 0) - open.value, 0) : 0))
  const isCashForShare = computed((): boolean => till.of === 'lift' && form.source === 'cash' && !due.value?.isGift)
  const mayExceed = computed((): boolean => till.of === 'collection' || isCashForShare.value)
  /** Rounding up a lift share is no typing mistake. A payment for which nothing is open may be one. */
  const isRoundedUp = computed((): boolean => isCashForShare.value && open.value > 0 && excess.value <= MOST_ROUNDED_UP)
  watch([() => form.amount, () => form.source, due], () => (isConfirmed.value = false))

  function choose(chosen: Due): void {
    due.value = chosen
    choices.value = undefined
    const isKept = corrected.value && chosen.open.some((part) => part.source === form.source)
    if (!isKept) form.source = proposeSource(chosen)
    form.amount ??= open.value || undefined
  }

  function changeSource(source: Source): void {
    const wasProposed = form.amount === (open.value || undefined)
    form.source = source
    if (wasProposed) form.amount = open.value || undefined
  }

  /** The sum of one home must not pass to the next, except in a correction of the door. */
  function forgetDue(): void {
    if (due.value && !corrected.value) form.amount = undefined
    due.value = undefined
    choices.value = undefined
    entered.value = undefined
    saving.refused.value = undefined
  }

  const search = useAction(async (pledgeId?: string): Promise<void> => {
    const { door } = form
    const found = await findDues(till, door.trim(), corrected.value)
    if (form.door !== door) return
    const fitting = listChoices(found)
    const only = fitting.length === 1 && fitting[0]!.isCertain ? fitting[0] : undefined
    const named = found.find((one) => one.pledgeId === pledgeId) ?? only
    if (named) choose(named)
    else choices.value = fitting
  })

  function clear(): void {
    if (corrected.value) day.value = dayBeforeCorrection
    corrected.value = undefined
    forgetDue()
    Object.assign(form, newForm())
  }

  /** Fills the form with a waiting receipt, which the next entry replaces. */
  function correct(voucher: Voucher): void {
    clear()
    corrected.value = voucher
    dayBeforeCorrection = day.value
    day.value = voucher.received_on === dateOf() ? '' : voucher.received_on
    form.door = voucher.details?.contributor?.label ?? ''
    form.amount = voucher.amount_fen
    form.source = voucher.source
    form.reference = voucher.reference
    form.note = voucher.note ?? ''
  }

  /** The clerk may type the next door meanwhile. It stays, unless the payment fails and needs the form again. */
  const saving = useAction(async (): Promise<void> => {
    const sent = { ...form }
    const paid = due.value!
    const isAboveShare = isCashForShare.value && excess.value > 0
    try {
      fileIds ??= await uploadFiles(sent.files)
      const voucher = await enterReceipt(till, paid, {
        amount_fen: sent.amount!,
        received_on: day.value || dateOf(),
        source: sent.source,
        reference: sent.reference.trim(),
        note: sent.note,
        file_ids: fileIds,
        replaces_id: corrected.value?.id,
        above_share: isAboveShare || undefined,
      })
      const nextDoor = due.value ? '' : form.door
      clear()
      form.door = nextDoor
      entered.value = { label: paid.label, voucher }
    } catch (error) {
      Object.assign(form, sent)
      due.value = paid
      throw error
    }
  })

  const actions = { choose, changeSource, forgetDue, clear, correct, search, saving }
  return { form, day, due, choices, corrected, entered, isConfirmed, open, excess, mayExceed, isRoundedUp, ...actions }
}
