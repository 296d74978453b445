<script setup lang="ts">
import { computed, ref } from 'vue'
import FormDialog from '../parts/FormDialog.vue'
import { yuan } from '../words'
import { whoPledged, type Pledge } from './purpose'
import VoucherForm from './VoucherForm.vue'

// Asks whose refund is to be entered, and then opens its form.
const props = defineProps<{ pledges: Pledge[] }>()
const emit = defineEmits<{ close: []; stored: [] }>()
const open = computed(() => props.pledges.filter((pledge) => pledge.refund_due_fen))
const id = ref('')
const chosen = ref<Pledge>()

async function choose(): Promise<void> {
  chosen.value = open.value.find((pledge) => pledge.id === id.value)
}
</script>

<template>
  <VoucherForm v-if="chosen" :pledge="chosen" kind="refunds" @close="emit('close')" @stored="emit('stored')" />
  <FormDialog v-else title="登记退还" deed="下一步" stays :run="choose" @close="emit('close')">
    <label class="w">
      出资人
      <select v-model="id" required>
        <option value="" disabled>{{ open.length ? '请选择' : '没有待登记的出资人' }}</option>
        <option v-for="pledge in open" :key="pledge.id" :value="pledge.id">
          {{ whoPledged(pledge) }}，应退 {{ yuan(pledge.refund_due_fen) }} 元
        </option>
      </select>
    </label>
  </FormDialog>
</template>
