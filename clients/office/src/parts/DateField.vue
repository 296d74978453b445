<script setup lang="ts">
// A day as YYYY-MM-DD, or '' for none. With `time` it holds an instant, which is shown and typed in Chinese time
// whatever the computer's zone is. An instant can be changed, but not emptied.
import { computed, ref, useId, watch } from 'vue'
import { fromInput, toInput } from '../words'

const props = defineProps<{
  label: string
  time?: boolean
  required?: boolean
  disabled?: boolean
  min?: string // of the same kind as the value
  max?: string
  error?: string
  hideLabel?: boolean // where the row or the column already names the field
}>()
const model = defineModel<string>({ default: '' })
const errorId = useId()

const toTyped = (value?: string) => (value && props.time ? toInput(value) : (value ?? ''))
const typed = ref(toTyped(model.value))
const showModel = () => (typed.value = toTyped(model.value))
watch(model, showModel)

// Without an upper limit, browsers take years of six digits.
const latest = computed(() => toTyped(props.max) || (props.time ? '9999-12-31T23:59' : '9999-12-31'))

function update(event: Event) {
  typed.value = (event.target as HTMLInputElement).value
  const hasWholeYear = /^[1-9]\d{3}-/.test(typed.value)
  if (!props.time) model.value = typed.value
  else if (hasWholeYear) model.value = fromInput(typed.value)
}
</script>

<template>
  <div class="date-field">
    <label>
      <template v-if="!hideLabel">{{ label }}</template>
      <input
        :type="time ? 'datetime-local' : 'date'"
        :value="typed"
        :min="toTyped(min) || undefined"
        :max="latest"
        :required="required"
        :disabled="disabled"
        :aria-label="hideLabel ? label : undefined"
        :aria-invalid="error ? true : undefined"
        :aria-describedby="error ? errorId : undefined"
        @input="update"
        @blur="showModel"
      />
    </label>
    <p v-if="error" :id="errorId" class="late">{{ error }}</p>
  </div>
</template>

<style scoped>
.date-field {
  min-width: 0;
}
input {
  height: 36px;
}
</style>
