<script setup lang="ts">
import { ElConfigProvider, ElDatePicker } from 'element-plus'
import 'element-plus/es/components/date-picker/style/css'
import zhCn from 'element-plus/es/locale/lang/zh-cn'
import { onMounted, ref, useId } from 'vue'
import { fromInput, toInput } from '../words'

// An instant, shown and chosen in Chinese time whatever the computer's zone is; empty until one is chosen.
defineProps<{ label: string; disabled?: boolean; error?: string }>()
const instant = defineModel<string>({ required: true }) // '' for none
const id = useId()
// A modal dialog covers whatever is not inside it, a calendar too.
const field = ref<HTMLElement>()
const dialog = ref<HTMLElement | null>()
onMounted(() => (dialog.value = field.value?.closest('dialog')))
</script>

<template>
  <div ref="field">
    <label :for="id">{{ label }}</label>
    <ElConfigProvider :locale="zhCn">
      <ElDatePicker
        :id="id" type="datetime" format="YYYY年M月D日 HH:mm" date-format="YYYY年M月D日" time-format="HH:mm" value-format="YYYY-MM-DDTHH:mm"
        :append-to="dialog ?? 'body'" :popper-options="dialog ? { strategy: 'fixed' } : undefined"
        :clearable="false" :disabled="disabled" placeholder="请选择" :model-value="instant && toInput(instant)" @update:model-value="(v: string) => v && (instant = fromInput(v))"
      />
    </ElConfigProvider>
    <p v-if="error" class="late">{{ error }}</p>
  </div>
</template>
