<script setup lang="ts">
import { onBeforeUnmount, onMounted, ref } from 'vue'
import FormDialog from '../parts/FormDialog.vue'

// A FormDialog that marks its required fields, and puts the cursor into the first empty one. CSS alone cannot mark
// them: the oldest browser that we support has no `:has()`.
defineProps<{ title: string; deed: string; run: () => Promise<unknown> }>()
const legend = ref<HTMLElement>()
const findForm = () => legend.value!.closest('form')!

function mark(): void {
  for (const field of findForm().querySelectorAll<HTMLInputElement>('input, select, textarea'))
    field.labels?.[0]?.toggleAttribute('data-required', field.required)
}
const observer = new MutationObserver(mark)
onMounted(() => {
  mark()
  observer.observe(findForm().parentElement!, { childList: true, subtree: true, attributeFilter: ['required'] })
  findForm().querySelector<HTMLElement>('[required]:invalid')?.focus()
})
onBeforeUnmount(() => observer.disconnect())
</script>

<template>
  <FormDialog :title="title" :deed="deed" :run="run">
    <p ref="legend" class="legend w soft">带 * 的必须填写。</p>
    <slot />
  </FormDialog>
</template>

<style scoped>
.legend {
  margin: -12px 0 -6px;
  font-size: 13px;
}
:deep([data-required])::before {
  content: '* ';
  color: var(--brand);
}
</style>
