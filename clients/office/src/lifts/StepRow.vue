<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../api/action'
import { want } from '../api/client'
import { uploadFiles } from '../api/files'
import { writeTo } from '../drafts/useEdit'
import ActionNote from '../parts/ActionNote.vue'
import DateField from '../parts/DateField.vue'
import FileLinks from '../parts/FileLinks.vue'
import LineIcon from '../parts/LineIcon.vue'
import { dateOf, fullDay } from '../words'
import type { Step } from './terms'

// One official step. Unless the records prove it, its day and papers are entered in the row. Its name opens the rest.
const props = defineProps<{ id: string; step: Step }>()
const emit = defineEmits<{ open: []; stored: [] }>()
const doneOn = ref('')
const isAsked = computed((): boolean => !props.step.automatic && !props.step.done_on)
const paths = computed((): string[] =>
  props.step.file_ids.map((file) => `/api/v1/staff/lift-plans/${props.id}/steps/${props.step.step}/files/${file}`),
)
const remarks = computed((): string => {
  const { begun_on: begunOn, done_on: isDone, note, unmet } = props.step
  const obstacles = isDone ? [] : unmet.filter(({ gate }) => gate !== 'paper' && gate !== 'step_before')
  const begun = begunOn && !isDone && fullDay(begunOn) + '起在办'
  return [begun, note, ...obstacles.map(({ why }) => why)].filter(Boolean).join('；')
})

const store = useAction(async (files: File[]) => {
  const { step, begun_on, note, file_ids: stored } = props.step
  const writer = writeTo(props.step)
  const file_ids = [...stored, ...(await uploadFiles(files))]
  const body = { begun_on, note, file_ids, done_on: doneOn.value || undefined }
  await want(
    writer.PUT('/api/v1/staff/lift-plans/{id}/steps/{step}', { params: { path: { id: props.id, step } }, body }),
  )
  doneOn.value = ''
  emit('stored')
})

function upload(event: Event): void {
  const input = event.target as HTMLInputElement
  const files = Array.from(input.files ?? [])
  input.value = '' // so that the same file can be chosen again after a refusal
  if (files.length) void store.run(files)
}
</script>

<template>
  <li>
    <form @submit.prevent="doneOn && store.run([])">
      <LineIcon :name="step.done_on ? 'circle-check' : 'circle'" :class="step.done_on ? 'met-w' : 'soft'" />
      <p>
        <button type="button" class="link name" :aria-label="'登记：' + step.name" @click="emit('open')">
          {{ step.name }}
        </button>
        <small class="soft">{{ step.department }}</small>
      </p>
      <template v-if="isAsked">
        <DateField
          v-model="doneOn"
          :class="{ blank: !doneOn }"
          :label="step.name + '的办结日期'"
          hide-label
          :max="dateOf()"
        />
        <label class="upload">
          <LineIcon name="paperclip" /> 上传文件
          <input
            type="file"
            title=""
            accept="image/jpeg,image/png,application/pdf"
            multiple
            :disabled="store.busy.value"
            @change="upload"
          />
        </label>
        <p v-if="doneOn || paths.length" class="beneath">
          <FileLinks :paths="paths" />
          <button v-if="doneOn" :disabled="store.busy.value">保存</button>
        </p>
      </template>
      <template v-else>
        <span :class="{ soft: !step.done_on }">{{ step.done_on ? fullDay(step.done_on) : '办完自动记上' }}</span>
        <FileLinks :paths="paths" />
      </template>
    </form>
    <small v-if="remarks" class="soft remarks">{{ remarks }}</small>
    <ActionNote :refused="store.refused.value" />
  </li>
</template>

<style scoped>
li {
  padding: 6px 0;
  border-top: 1px solid var(--line);
  line-height: 1.4;
}
form {
  display: grid;
  grid-template-columns: 18px minmax(0, 1fr) 126px 80px;
  align-items: center;
  gap: 4px 8px;
}
.name {
  color: var(--ink);
  font-weight: 600;
  text-decoration: underline;
  text-decoration-color: var(--none);
  text-underline-offset: 3px;
}
small {
  display: block;
  font-size: 12px;
}
.remarks {
  margin-left: 26px;
  overflow-wrap: anywhere;
}
.date-field {
  position: relative;
}
.date-field :deep(input) {
  height: 32px;
  margin: 0;
  padding: 0 4px;
  font-size: 13px;
}
/* A date input has no placeholder. */
.blank:not(:focus-within)::after {
  content: '办结日期';
  position: absolute;
  top: 2px;
  right: 28px;
  left: 2px;
  padding-left: 6px;
  background: var(--surface);
  color: var(--ink-2);
  line-height: 28px;
  pointer-events: none;
}
.upload {
  position: relative;
  color: var(--brand);
  font-size: 14px;
  white-space: nowrap;
}
.upload:focus-within {
  outline: 2px solid var(--brand);
}
.upload input {
  position: absolute;
  top: 0;
  height: 100%;
  margin: 0;
  opacity: 0;
  font-size: 0;
  cursor: pointer;
}
.beneath {
  display: flex;
  grid-column: 2 / -1;
  align-items: center;
}
.beneath > button {
  margin-left: auto;
  padding: 3px 14px;
}
</style>
