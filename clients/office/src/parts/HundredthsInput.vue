<script setup lang="ts">
import { computed, nextTick, ref, watch } from 'vue'
import { readHundredths, readSum } from '../../../shared/numbers'
import CheckedInput from './CheckedInput.vue'

// A number of two decimals, held in hundredths (fen, coefficients, basis points). Empty differs from zero.
// Unreadable text stays in the field and is no edit: the model returns to what it was when the typing began.
const props = defineProps<{ unit?: string }>() // 元 makes it a sum
const value = defineModel<number | undefined>()
const show = (hundredths?: number) => (hundredths === undefined ? '' : String(hundredths / 100))
const typed = ref(show(value.value))
const reading = computed(() => (props.unit === '元' ? readSum(typed.value) : readHundredths(typed.value, props.unit)))
const isUnfinished = computed(() => /^[¥￥.]$|[,， ]\d{0,2}$/.test(typed.value))
const beforeTyping = ref(value.value)
let isOwnChange = false

async function update(text: string) {
  typed.value = text
  isOwnChange = true
  value.value = reading.value.problem ? beforeTyping.value : reading.value.value
  await nextTick()
  isOwnChange = false
}

watch(value, (now) => {
  if (isOwnChange) return
  typed.value = show(now)
  beforeTyping.value = now
})
</script>

<template>
  <CheckedInput
    :model-value="typed"
    class="in"
    inputmode="decimal"
    :problem="reading.problem ?? (typed && reading.value === undefined ? '只有空格，请填数字或清空' : undefined)"
    :is-unfinished="isUnfinished"
    @focus="beforeTyping = value"
    @update:model-value="update"
  />
</template>
