<script setup lang="ts">
import { shallowRef } from 'vue'
import type { Batch, Estate } from './batch'
import BatchDialog from './BatchDialog.vue'
import { newPrintBatch, PAPERS, type PaperName } from './printing'

const props = defineProps<{ paper: PaperName; estates: Estate[]; words?: string }>()
const emit = defineEmits<{ closed: [] }>()

const name = props.words ?? PAPERS[props.paper].words
const title = '打印' + name
const batch = shallowRef<Batch>()

function close(): void {
  batch.value = undefined
  emit('closed')
}
</script>

<template>
  <button @click="batch = newPrintBatch({ ...PAPERS[paper], words: name })">{{ title }}</button>
  <BatchDialog
    v-if="batch"
    :title="title"
    deed="打印"
    at-once
    hint="合成一个 PDF 文件下载，请单面打印。"
    :estates="estates"
    :batch="batch"
    @close="close"
  />
</template>
