<script setup lang="ts">
import { computed, reactive, ref, shallowRef, watch } from 'vue'
import { useAction } from '../api/action'
import { uploadFiles } from '../api/files'
import type { OpenEdit } from '../drafts/useEdit'
import ActionNote from '../parts/ActionNote.vue'
import DateField from '../parts/DateField.vue'
import FileField from '../parts/FileField.vue'
import FormDialog from '../parts/FormDialog.vue'
import { dateOf } from '../words'
import ConsequenceList from './ConsequenceList.vue'
import { endingsVersion, type EndingFields, type Preview } from './endings'

// A button with a form in two steps: 查看影响 shows the consequences, then the clerk confirms them.
// The slot holds the event's own fields; `open` is the moment to fill them.
defineOptions({ inheritAttrs: false })
const props = defineProps<{
  words: string
  title?: string
  day?: string // the label of the day; without it none is asked
  papers?: string // likewise for papers
  papersRequired?: boolean
  previewsPapers?: boolean // the dry run needs the papers too
  previewsAtOnce?: boolean // nothing must be typed first
  leavesPreview?: boolean // to the second person, without whom it has no effect
  reasonLabel?: string
  reasonOptional?: boolean
  withoutReason?: boolean
  edit?: OpenEdit // opened with the form
  keep?: object // as in FormDialog
  keepFor?: string
  send: (fields: EndingFields, dryRun: boolean) => Promise<Preview>
}>()
const emit = defineEmits<{ open: []; done: [] }>()

const DOUBLE_CLICK_MS = 400
const isOpen = ref(false)
const form = reactive({ reason: '', on: '', files: [] as File[] })
const preview = shallowRef<Preview>()
const deed = computed((): string => {
  if (props.leavesPreview || preview.value?.needs_second) return '提交复核'
  return preview.value ? '确认' : '查看影响'
})
const firstPreview = useAction(loadPreview)
let edits = 0
let uploaded: { files: File[]; ids: string[] } | undefined

function open(): void {
  Object.assign(form, { reason: '', on: '', files: [] })
  dropPreview()
  props.edit?.open()
  emit('open')
  isOpen.value = true
  if (props.previewsAtOnce) void firstPreview.run()
}

function dropPreview(): void {
  edits++
  preview.value = undefined
}

// What was previewed is not what a merged form would do.
watch(
  () => [props.edit?.overtaken, props.edit?.conflicts],
  ([overtaken]) => overtaken && dropPreview(),
)

/** Uploads one choice of files once, however often the form is sent. */
async function uploadPapers(): Promise<string[] | undefined> {
  const { files } = form
  if (!files.length) return undefined
  if (uploaded?.files !== files) uploaded = { files, ids: await uploadFiles(files) }
  return uploaded.ids
}

const readFields = (): EndingFields => ({ reason: form.reason.trim(), on: form.on || undefined })

async function loadPreview(): Promise<void> {
  const fields = readFields()
  const before = edits
  if (props.previewsPapers) fields.file_ids = await uploadPapers()
  // The pause keeps a double click from confirming what nobody has read.
  const pause = new Promise((resolve) => setTimeout(resolve, DOUBLE_CLICK_MS))
  const [answer] = await Promise.all([props.send(fields, true), pause])
  if (before === edits) preview.value = answer
}

async function submit(): Promise<void> {
  firstPreview.refused.value = undefined
  if (!preview.value && !props.leavesPreview) return loadPreview()
  await props.send({ ...readFields(), file_ids: await uploadPapers() }, false)
  isOpen.value = false
  endingsVersion.value++
  emit('done')
}
</script>

<template>
  <button type="button" v-bind="$attrs" @click="open">{{ words }}</button>
  <FormDialog
    v-if="isOpen"
    :title="title ?? words"
    :deed="deed"
    stays
    :edit="edit"
    :keep="keep"
    :keep-for="keepFor"
    :run="submit"
    @close="isOpen = false"
  >
    <div class="form w" @input="dropPreview">
      <slot />
      <DateField v-if="day" v-model="form.on" :label="day" :max="dateOf()" required />
      <label v-if="!withoutReason" class="w">
        {{ reasonOptional ? '复核意见（选填）' : (reasonLabel ?? '理由') }}
        <input v-model="form.reason" :required="!reasonOptional" maxlength="400" />
      </label>
      <FileField v-if="papers" v-model="form.files" class="w" :label="papers" :required="papersRequired" />
    </div>
    <ActionNote class="w" :refused="firstPreview.refused.value" />
    <ConsequenceList v-if="preview" :preview="preview" />
  </FormDialog>
</template>
