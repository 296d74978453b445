<script setup lang="ts">
import { computed, ref, watch } from 'vue'

// What a poll's renewal is about, as the first line of its summary. Any other summary is edited as it was written.
const props = defineProps<{ isOtherMatter?: boolean; error?: string }>()
const summary = defineModel<string>({ default: '' })

const LEAD = '改造内容：'
const typed = ref('')
const isFreeText = computed(
  () =>
    props.isOtherMatter || (summary.value !== '' && (!summary.value.startsWith(LEAD) || summary.value.includes('\n'))),
)

function toSentence(works: string): string {
  const words = works.trim().replace(/^改造内容[：:]\s*/, '')
  if (!words) return ''
  return LEAD + words + (/[。！？.!?]$/.test(words) ? '' : '。')
}

function showStored(stored: string): void {
  if (stored !== toSentence(typed.value)) typed.value = stored.replace(LEAD, '').replace(/。$/, '')
}
watch(summary, showStored, { immediate: true })

// A field that is being typed in keeps its kind, also while it is empty.
const wasFreeText = ref(false)
</script>

<template>
  <label v-if="isFreeText || wasFreeText" class="w">
    说明（选填）
    <textarea v-model="summary" rows="2" maxlength="300" @focus="wasFreeText = true" @blur="wasFreeText = false" />
    <span v-if="error" class="late">{{ error }}</span>
  </label>
  <label v-else class="w">
    改造内容（选填）
    <input
      v-model="typed"
      maxlength="290"
      placeholder="如：屋面防水、雨污分流、楼道照明"
      @input="summary = toSentence(typed)"
    />
    <span v-if="error" class="late">{{ error }}</span>
  </label>
</template>
