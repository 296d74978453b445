<script setup lang="ts">
import type { Motion } from '../polls/poll'

// What a new line of the receipt log is asked only at times: whether its papers are typed already (补登), and why the
// street logs it after the first end of counting. `unlogged` is the number of papers that were typed without a line.
defineProps<{ motion?: Motion; unlogged: number }>()
const isEntered = defineModel<boolean>('isEntered', { required: true })
const reason = defineModel<string>('reason', { required: true })
</script>

<template>
  <label v-if="unlogged > 0" class="w told entered">
    <input v-model="isEntered" type="checkbox" />补登：这些票已经录入过
    <small>有 {{ unlogged }} 张录入了但没有登记。登记的是这些票，请勾上；不勾，就当作新收到的，等待录入。</small>
  </label>
  <label v-if="motion?.late_receipts" class="w">
    为什么现在才登记（原定计票期已过，理由印在结果上）<input v-model="reason" required maxlength="200" />
  </label>
</template>

<style scoped>
.entered {
  color: var(--ink);
  font-size: 14px;
}
.entered input {
  display: inline;
  width: auto;
  margin: 0 6px 0 0;
}
small {
  display: block;
  color: var(--ink-2);
}
</style>
