<script setup lang="ts">
import { shallowRef } from 'vue'
import type { Batch, Estate } from './batch'
import BatchDialog from './BatchDialog.vue'
import { newPrintBatch, PAPERS } from './printing'

const props = defineProps<{ paper: keyof typeof PAPERS; estates: Estate[] }>()
const emit = defineEmits<{ closed: [] }>()

const title = '打印' + PAPERS[props.paper].words
const batch = shallowRef<Batch>()

function close(): void {
  batch.value = undefined
  emit('closed')
}
</script>

<template>
  <button @click="batch = newPrintBatch(PAPERS[paper])">{{ title }}</button>
  <BatchDialog
    v-if="batch"
    :title="title"
    deed="打印"
    hint="合成一个 PDF 文件下载，请单面打印。"
    :estates="estates"
    :batch="batch"
    @close="close"
  />
</template>
