<script setup lang="ts">
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import LoadState from '../parts/LoadState.vue'
import ModalDialog from '../parts/ModalDialog.vue'
import { CODES, day, yuan } from '../words'
import { whoPledged, type Pledge } from './purpose'

// Every voucher of one pledge, also those that wait or were sent back.
const props = defineProps<{ pledge: Pledge }>()
defineEmits<{ close: [] }>()
const vouchers = useQuery(() =>
  want(api.GET('/api/v1/staff/pledges/{id}/receipts', { params: { path: { id: props.pledge.id } } })),
)
</script>

<template>
  <ModalDialog :title="whoPledged(pledge) + ' 的凭证'" @close="$emit('close')">
    <LoadState :data="vouchers.data.value" :failed="vouchers.failed.value" @again="vouchers.refresh">
      <p v-if="!vouchers.data.value!.total" class="soft">尚未登记凭证。</p>
      <table v-else class="t tight">
        <tbody>
          <tr v-for="v in vouchers.data.value!.items" :key="v.id">
            <td>{{ day(v.received_on) }}{{ CODES.voucher[v.kind] }}</td>
            <td>{{ v.reference }}</td>
            <td>{{ CODES.voucher_status[v.status] }}</td>
            <td class="n">{{ yuan(v.amount_fen) }} 元</td>
          </tr>
        </tbody>
      </table>
    </LoadState>
    <p class="ends"><button @click="$emit('close')">关闭</button></p>
  </ModalDialog>
</template>
