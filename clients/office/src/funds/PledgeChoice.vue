<script setup lang="ts">
import { computed, ref } from 'vue'
import FormDialog from '../parts/FormDialog.vue'
import { yuan } from '../words'
import { whoPledged, type Pledge } from './purpose'
import VoucherForm from './VoucherForm.vue'

// Asks whose payment or refund is to be entered, and then opens its form.
const props = defineProps<{ pledges: Pledge[]; kind: 'receipts' | 'refunds' }>()
const emit = defineEmits<{ close: []; stored: [] }>()
const isRefund = props.kind === 'refunds'
const openOf = (pledge: Pledge): number => (isRefund ? pledge.refund_due_fen : pledge.to_come_fen)
const open = computed(() => props.pledges.filter(openOf))
const id = ref('')
const chosen = ref<Pledge>()

async function choose(): Promise<void> {
  chosen.value = open.value.find((pledge) => pledge.id === id.value)
}
</script>

<template>
  <VoucherForm v-if="chosen" :pledge="chosen" :kind="kind" @close="emit('close')" @stored="emit('stored')" />
  <FormDialog
    v-else
    :title="isRefund ? '登记退还' : '登记到账'"
    deed="下一步"
    stays
    :run="choose"
    @close="emit('close')"
  >
    <label class="w">
      出资人
      <select v-model="id" required>
        <option value="" disabled>{{ open.length ? '请选择' : '没有待登记的出资人' }}</option>
        <option v-for="pledge in open" :key="pledge.id" :value="pledge.id">
          {{ whoPledged(pledge) }}，{{ isRefund ? '应退' : '还差' }} {{ yuan(openOf(pledge)) }} 元
        </option>
      </select>
    </label>
    <p v-if="!isRefund" class="hint w">
      交的户多，可以<RouterLink to="/funds/bank-list">对银行流水</RouterLink>一次登记。
    </p>
  </FormDialog>
</template>

<style scoped>
a {
  text-decoration: underline;
}
</style>
