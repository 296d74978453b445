<script setup lang="ts">
import ModalDialog from '../parts/ModalDialog.vue'
import { fullDay, yuan } from '../words'
import TwinList from './TwinList.vue'
import { answerTwins, type Twin, type Voucher } from './twins'

// Follows the entry of a receipt that may be a duplicate. Without an answer, the second clerk is asked.
const props = defineProps<{ voucher: Voucher }>()
const emit = defineEmits<{ close: [] }>()

async function answer(twins: Twin[], same: boolean): Promise<void> {
  await answerTwins({ receipt_id: props.voucher.id }, twins, same)
  emit('close')
}
</script>

<template>
  <ModalDialog title="这笔钱是否登记过？" @close="emit('close')">
    <div class="form">
      <p class="w">
        刚登记的：{{ fullDay(voucher.received_on) }}，{{ yuan(voucher.amount_fen) }} 元，凭证号 {{ voucher.reference }}
      </p>
      <TwinList class="w" :twins="voucher.twins ?? []" :answer="answer" />
      <p class="w ends"><button @click="emit('close')">留给复核人核实</button></p>
    </div>
  </ModalDialog>
</template>
