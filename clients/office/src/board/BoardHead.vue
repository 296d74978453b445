<script setup lang="ts">
import { api } from '../api/client'
import type { saveFile } from '../api/files'
import DownloadButton from '../parts/DownloadButton.vue'
import PageHead from '../parts/PageHead.vue'
import { dateOf, dayAndTime } from '../words'
import type { Board } from './board'

// The head of the board with its papers, which always hold all estates and lifts of the area.
const props = defineProps<{ board: Board; title: string }>()
const PAPERS = { pdf: '打印进展表', xlsx: '下载 Excel' }

function loadPaper(type: keyof typeof PAPERS): Parameters<typeof saveFile>[0] {
  return api.GET(`/api/v1/staff/board.${type}`, { params: { query: { area: props.board.area.code } }, parseAs: 'blob' })
}
</script>

<template>
  <PageHead :title="title" :crumb="dayAndTime(board.as_of) + ' 的数字'">
    <template v-if="board.estates">
      <DownloadButton
        v-for="(words, type) in PAPERS"
        :key="type"
        :name="`${board.area.name}进展表${dateOf()}.${type}`"
        :load="() => loadPaper(type)"
      >
        {{ words }}
      </DownloadButton>
    </template>
    <slot />
  </PageHead>
</template>
