<script setup lang="ts" generic="Report extends { errors: Finding[]; warnings: Finding[] }">
import { ref, shallowRef, watch } from 'vue'
import FileField from './FileField.vue'
import FormDialog from './FormDialog.vue'
import ImportPreview from './ImportPreview.vue'
import { snapshotOf, TABLE_FILES, type Finding } from './tables'

// An import in two steps: a table is chosen and previewed, then stored. The slot says what will change.
const props = defineProps<{
  title: string
  label: string
  rowName: string
  send: (file: File, dryRun: boolean) => Promise<Report>
  deed: (report: Report) => string
  /** The answers in the slot `questions` have changed since the preview, so it is made again before storing. */
  outdated?: boolean
}>()
const emit = defineEmits<{ close: []; stored: []; chosen: [] }>()
defineSlots<{ default(scope: { report: Report }): unknown; questions?(): unknown }>()

const files = ref<File[]>([])
const checked = shallowRef<{ file: File; report: Report }>()
watch(files, () => emit('chosen'))

async function check() {
  const file = checked.value?.file ?? (await snapshotOf(files.value[0]!))
  checked.value = { file, report: await props.send(file, true) }
}
async function store() {
  await props.send(checked.value!.file, false)
  emit('stored')
  emit('close')
}
</script>

<template>
  <FormDialog v-if="!checked" :title="title" deed="先核对" stays :run="check" @close="emit('close')">
    <FileField
      v-model="files"
      class="w"
      :label="`${label}（Excel、WPS 或 CSV）`"
      :accept="TABLE_FILES"
      single
      required
    />
    <slot name="questions" />
  </FormDialog>
  <FormDialog
    v-else
    :title="`${title}：${checked.file.name}`"
    :deed="outdated ? '照这样再核对' : deed(checked.report)"
    stays
    :run="outdated ? check : store"
    :style="{ width: 'min(960px, calc(100vw - 40px))' }"
    @close="emit('close')"
  >
    <slot name="questions" />
    <ImportPreview class="w" :errors="checked.report.errors" :warnings="checked.report.warnings" :row-name="rowName" />
    <div class="w changes" tabindex="0" role="region" aria-label="导入后的变化"><slot :report="checked.report" /></div>
  </FormDialog>
</template>

<style scoped>
.changes {
  max-height: 240px;
  overflow: auto;
}
</style>
