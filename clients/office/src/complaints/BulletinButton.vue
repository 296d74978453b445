<script setup lang="ts">
import { ref } from 'vue'
import { api } from '../api/client'
import { session } from '../api/session'
import { listMonths } from '../exports/months'
import DownloadButton from '../parts/DownloadButton.vue'
import ModalDialog from '../parts/ModalDialog.vue'

// A month's 通报: how each department handled the cases that were filed in it.
const FORMATS = { xlsx: '下载表格', pdf: '打印' } as const
const mayExport = session.member!.rights.includes('reports.export')
const months = listMonths()
const month = ref(months[0]!)
const isOpen = ref(false)

const load = (format: keyof typeof FORMATS) =>
  api.GET(`/api/v1/staff/reports/departments.${format}`, {
    params: { query: { month: month.value.code } },
    parseAs: 'blob',
  })
</script>

<template>
  <button v-if="mayExport" @click="isOpen = true">打印通报</button>
  <ModalDialog v-if="isOpen" title="诉求办理情况通报" @close="isOpen = false">
    <div class="form">
      <label>
        受理月份
        <select v-model="month">
          <option v-for="m in months" :key="m.code" :value="m">{{ m.words }}</option>
        </select>
      </label>
    </div>
    <p class="ends">
      <button @click="isOpen = false">关闭</button>
      <DownloadButton
        v-for="(words, format) in FORMATS"
        :key="format"
        :class="{ go: format === 'pdf' }"
        :name="`${month.words}诉求办理情况通报.${format}`"
        :load="() => load(format)"
      >
        {{ words }}
      </DownloadButton>
    </p>
  </ModalDialog>
</template>
