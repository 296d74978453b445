<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../api/action'
import { api, want, type Schema } from '../api/client'
import { openFile } from '../api/files'
import { useQuery } from '../api/query'
import { may } from '../board/board'
import CorrectButton from '../corrections/CorrectButton.vue'
import ActionNote from '../parts/ActionNote.vue'
import FileLinks from '../parts/FileLinks.vue'
import LineIcon from '../parts/LineIcon.vue'
import ModalDialog from '../parts/ModalDialog.vue'
import { fullDay } from '../words'
import { allows, toParams, type Project } from './writes'

// A project's latest papers as chips, and the list of all. A chip opens its file, if it has exactly one.
type Paper = Schema['StaffProjectPaperBody']
const props = defineProps<{ project: Project }>()
const LATEST = 3
const list = useQuery(() => want(api.GET('/api/v1/staff/projects/{id}/papers', { params: toParams(props.project) })))
const papers = computed((): Paper[] => list.data.value?.items ?? [])
const showsAll = ref(false)

const listPaths = ({ id, file_ids: files }: Paper): string[] =>
  files.map((file) => `/api/v1/staff/projects/${props.project.id}/papers/${id}/files/${file}`)
const mayCorrect = ({ readers }: Paper): boolean =>
  allows(props.project, 'add_paper') && (readers === 'all' || may('person.reveal'))
const open = useAction(async (paper: Paper) => {
  if (paper.file_ids.length === 1) await openFile(listPaths(paper)[0]!)
  else showsAll.value = true
})
</script>

<template>
  <button v-for="paper in papers.slice(-LATEST)" :key="paper.id" class="chip cut" @click="open.run(paper)">
    <LineIcon :name="paper.file_ids.length ? 'file-text' : 'lock'" /> {{ paper.title }}
  </button>
  <button v-if="papers.length" class="link" @click="showsAll = true">全部 {{ papers.length }} 份</button>
  <ActionNote :refused="open.refused.value ?? list.failed.value" />
  <ModalDialog v-if="showsAll" title="材料" @close="showsAll = false">
    <ul class="story">
      <li v-for="paper in papers" :key="paper.id">
        <time>{{ fullDay(paper.on) }}</time>
        <span>
          {{ paper.title }} <span v-if="paper.readers === 'office'" class="tag wait">仅街道和社区</span>
          <FileLinks :paths="listPaths(paper)" words="打开" />
          <CorrectButton v-if="mayCorrect(paper)" :id="paper.id" of="project-papers" :name="paper.title" />
        </span>
      </li>
    </ul>
    <p class="ends"><button @click="showsAll = false">关闭</button></p>
  </ModalDialog>
</template>
