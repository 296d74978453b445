<script setup lang="ts">
import { computed } from 'vue'
import { useRoute } from 'vue-router'
import { api } from '../api/client'
import type { saveFile } from '../api/files'
import DownloadButton from '../parts/DownloadButton.vue'
import LineIcon from '../parts/LineIcon.vue'
import PageHead from '../parts/PageHead.vue'
import { count, dateOf, fullDayAndTime } from '../words'
import type { Board } from './board'

// The head of the board with its papers, which hold all estates and lifts of the area or zone.
const props = defineProps<{ board: Board; title: string }>()
const route = useRoute()

const crumb = computed((): string => {
  const homes = props.board.selected?.homes
  return '截至 ' + fullDayAndTime(props.board.as_of) + (homes ? ` · 房屋 ${count(homes)} 户，含商铺、车位` : '')
})

const PAPERS = { pdf: '打印进展表', xlsx: '下载 Excel' }

function loadPaper(type: keyof typeof PAPERS): Parameters<typeof saveFile>[0] {
  const query = { area: props.board.area.code, zone: route.query.zone as string }
  return api.GET(`/api/v1/staff/board.${type}`, { params: { query }, parseAs: 'blob' })
}
</script>

<template>
  <PageHead :title="title" :crumb="crumb">
    <template v-if="board.estates">
      <DownloadButton
        v-for="(words, type) in PAPERS"
        :key="type"
        :name="`${board.area.name}${route.query.zone ?? ''}进展表${dateOf()}.${type}`"
        :load="() => loadPaper(type)"
      >
        <LineIcon :name="type === 'pdf' ? 'printer' : 'download'" /> {{ words }}
      </DownloadButton>
    </template>
    <slot />
  </PageHead>
</template>
