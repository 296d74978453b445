<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '../api/action'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import ActionNote from '../parts/ActionNote.vue'
import LoadState from '../parts/LoadState.vue'
import ModalDialog from '../parts/ModalDialog.vue'
import UnreleasedNote from '../system/UnreleasedNote.vue'
import { tick, type Owner } from './checklist'

// The words for the residents' chat group. Copying them ticks the line.
const props = defineProps<{ id: string; of: Owner }>()
const emit = defineEmits<{ close: []; copied: [] }>()
const kit = useQuery(() => want(api.GET(`/api/v1/staff/${props.of}/{id}/kit`, { params: { path: { id: props.id } } })))
const field = ref<HTMLTextAreaElement>()
const isRefused = ref(false)

const copy = useAction(async () => {
  field.value!.select()
  if (!isRefused.value) {
    isRefused.value = !document.execCommand('copy') // navigator.clipboard exists only over HTTPS
    if (isRefused.value) return
  }
  await tick(props.id, 'tell_group')
  emit('copied')
  emit('close')
})
</script>

<template>
  <ModalDialog title="发到群里" @close="emit('close')">
    <UnreleasedNote in-dialog />
    <LoadState :data="kit.data.value" :failed="kit.failed.value" @again="kit.refresh">
      <label>发到群里的话<textarea ref="field" rows="7" readonly :value="kit.data.value!.text" /></label>
    </LoadState>
    <p v-if="isRefused" class="told" role="alert">浏览器不允许自动复制。文字已选中，请按 Ctrl+C。</p>
    <ActionNote :refused="copy.refused.value" />
    <p class="ends">
      <button @click="emit('close')">返回</button>
      <button class="go" :disabled="!kit.data.value || copy.busy.value" @click="copy.run">
        {{ isRefused ? '已复制' : '复制' }}
      </button>
    </p>
  </ModalDialog>
</template>
