<script setup lang="ts">
import { computed, ref } from 'vue'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import LoadState from '../parts/LoadState.vue'
import ModalDialog from '../parts/ModalDialog.vue'
import { CODES, day, yuan } from '../words'
import { nameVoucher } from './offers'
import PayerButton from './PayerButton.vue'
import { describePayer, listPeople } from './payers'
import { whoPledged, type Pledge } from './purpose'
import TwinList from './TwinList.vue'
import { answerTwins, listUnanswered, type Twin } from './twins'

// Every voucher of one pledge, also those that wait or were sent back.
const props = defineProps<{ pledge: Pledge }>()
defineEmits<{ close: [] }>()
const vouchers = useQuery(() =>
  want(api.GET('/api/v1/staff/pledges/{id}/receipts', { params: { path: { id: props.pledge.id } } })),
)
const home = props.pledge.contributor.property_id
const query = useQuery(async () => (home ? listPeople(home) : []))
const people = computed(() => query.data.value ?? [])
const sellers = computed(() => people.value.filter((p) => p.owner && p.former))
const submitted = ref(false)
// A receipt that waits for its check is asked about there.
const doubted = computed(() =>
  vouchers.data.value?.items.find((v) => v.status === 'booked' && listUnanswered(v.twins).length),
)

async function answer(twins: Twin[], same: boolean): Promise<void> {
  await answerTwins({ receipt_id: doubted.value!.id }, twins, same)
  await vouchers.refresh()
}
</script>

<template>
  <ModalDialog :title="whoPledged(pledge) + ' 的凭证'" @close="$emit('close')">
    <p v-if="pledge.payer">
      未交款和退款归 {{ describePayer(pledge.payer) }}
      <PayerButton
        v-if="pledge.gift ? people.length > 1 : sellers.length"
        :id="pledge.id"
        of="pledges"
        :words="pledge.gift ? '更正出资人' : '买卖双方另有约定'"
        :hint="pledge.gift ? '勾选实际出资的人。' : '勾选继续交款并领取退款的原产权人；都不勾选，则归现产权人。'"
        :people="pledge.gift ? people : sellers"
        :named="pledge.payer.ids"
        @done="submitted = true"
      />
    </p>
    <p v-if="submitted" class="told" role="status">已提交，另一名工作人员在本户页面的“变更登记”中复核后生效。</p>
    <LoadState :data="vouchers.data.value" :failed="vouchers.failed.value" @again="vouchers.refresh">
      <p v-if="!vouchers.data.value!.total" class="soft">尚未登记凭证。</p>
      <table v-else class="t tight">
        <tbody>
          <tr v-for="v in vouchers.data.value!.items" :key="v.id">
            <td>{{ day(v.received_on) }}{{ nameVoucher(v) }}</td>
            <td>{{ v.reference }}</td>
            <td v-if="home">
              {{ v.payer && describePayer(v.payer) }}
              <PayerButton
                v-if="v.payer && ['entered', 'booked'].includes(v.status)"
                :id="v.id"
                of="receipts"
                words="更正"
                title="更正交款人或收款人"
                hint="勾选实际交款或领款的人；都不勾选，则出资证明只写房屋。"
                :people="people"
                :named="v.payer.ids"
                @done="submitted = true"
              />
            </td>
            <td>{{ CODES.voucher_status[v.status] }}</td>
            <td class="n">{{ yuan(v.amount_fen) }} 元</td>
          </tr>
        </tbody>
      </table>
      <template v-if="doubted">
        <p>凭证 {{ doubted.reference }}：</p>
        <TwinList :twins="doubted.twins!" is-booked :answer="answer" />
      </template>
    </LoadState>
    <p class="ends"><button @click="$emit('close')">关闭</button></p>
  </ModalDialog>
</template>
