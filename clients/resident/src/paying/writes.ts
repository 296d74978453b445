// What the paying page submits about a pledge. One thing is under way at a time.
import { computed, reactive, type ComputedRef, type Ref, type UnwrapNestedRefs } from 'vue'
import { useWrite } from '../use/write'
import type { Pledge } from '../words/pledge'

interface PledgeWrites {
  write: UnwrapNestedRefs<ReturnType<typeof useWrite>>
  /** Why the last tap has not counted yet; empty if it has. */
  trouble: ComputedRef<string>
  sayPaid: (isPaid: boolean) => void
  answerTopUp: (accepts: boolean) => void
  withdraw: () => void
}

const PAGE = 'lift/pay'

/** usePledgeWrites calls `done` with the changed pledge, or without one after an answer to a top-up. */
export function usePledgeWrites(pledge: Ref<Pledge | undefined>, done: (changed?: Pledge) => void): PledgeWrites {
  const write = reactive(useWrite<Pledge | undefined>(() => 'paying.' + pledge.value?.id, done))
  const trouble = computed(() => (write.slow ? '网慢，还在交。不用再按' : write.refused))

  function sayPaid(isPaid: boolean): void {
    const ask = { path: { id: pledge.value!.id }, body: { said_paid: isPaid } }
    write.submit(isPaid ? '您说的“我交了”' : '您说的“还没交”', PAGE, 'put', '/api/v1/pledges/{id}/said-paid', ask)
  }

  function answerTopUp(accepts: boolean): void {
    const { id, settlement } = pledge.value!
    const ask = { path: { id }, body: { settlement_id: settlement!.id, part_fen: settlement!.part_fen } }
    if (accepts) write.submit('同意补钱', PAGE, 'post', '/api/v1/pledges/{id}/top-up', ask)
    else write.submit('不同意补钱', PAGE, 'post', '/api/v1/pledges/{id}/top-up/decline', ask)
  }

  function withdraw(): void {
    write.submit('收回答应出的钱', PAGE, 'post', '/api/v1/pledges/{id}/withdraw', { path: { id: pledge.value!.id } })
  }

  return { write, trouble, sayPaid, answerTopUp, withdraw }
}
