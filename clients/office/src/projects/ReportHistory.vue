<script setup lang="ts">
import { computed, ref } from 'vue'
import type { Schema } from '../api/client'
import CorrectButton from '../corrections/CorrectButton.vue'
import FileLinks from '../parts/FileLinks.vue'
import ModalDialog from '../parts/ModalDialog.vue'
import { fullDay } from '../words'
import { allows, type Project } from './writes'

// The progress reports of a project, with their pictures.
const props = defineProps<{ project: Project; reports: Schema['ReportBody'][] }>()
const isOpen = ref(false)
const pictures = computed((): number => props.reports.flatMap((report) => report.file_ids).length)
</script>

<template>
  <button class="chip" @click="isOpen = true">进度记录{{ pictures ? `，照片 ${pictures} 张` : '' }}</button>
  <ModalDialog v-if="isOpen" title="进度记录" @close="isOpen = false">
    <ul class="story">
      <li v-for="r in reports" :key="r.id">
        <time>{{ fullDay(r.on) }}</time>
        <span>
          工程 {{ r.works_done_bp / 100 }}%{{ r.paid_bp ? `，付款 ${r.paid_bp / 100}%` : '' }}
          <FileLinks
            :paths="r.file_ids.map((file) => `/api/v1/staff/projects/${project.id}/reports/${r.id}/files/${file}`)"
            words="查看照片"
          />
          <CorrectButton
            v-if="allows(project, 'report')"
            :id="r.id"
            of="project-reports"
            :name="fullDay(r.on) + '的进度'"
          />
          <small>{{ r.text }}</small>
        </span>
      </li>
    </ul>
    <p class="ends"><button @click="isOpen = false">关闭</button></p>
  </ModalDialog>
</template>
