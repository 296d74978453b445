<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import type { Batch, Estate } from './batch'
import BatchDialog from './BatchDialog.vue'
import { newPrintBatch, PAPERS, type PaperName } from './printing'

const props = defineProps<{ paper: PaperName; estates: Estate[]; words?: string }>()
const emit = defineEmits<{ closed: [] }>()

const name = props.words ?? PAPERS[props.paper].words
const title = '打印' + name
const batch = shallowRef<Batch>()

const sheets = ref(0)

function open(): void {
  sheets.value = 0
  batch.value = newPrintBatch({ ...PAPERS[props.paper], words: name }, (pages) => (sheets.value = pages))
}

function close(): void {
  batch.value = undefined
  emit('closed')
}
</script>

<template>
  <button @click="open">{{ title }}</button>
  <BatchDialog
    v-if="batch"
    :title="title"
    deed="打印"
    at-once
    hint="合成一个 PDF 文件下载，请单面打印。"
    :done-hint="sheets ? `已下载一个 PDF 文件，共 ${sheets} 张，请单面打印。` : undefined"
    :estates="estates"
    :batch="batch"
    @close="close"
  />
</template>
