<script setup lang="ts">
import { computed, defineAsyncComponent, ref, watch } from 'vue'
import { describePath } from './describe'
import { valueAt, type Edit } from './edits'
import type { OpenEdit } from './useEdit'

// After a colleague has saved first: what she changed, and the choice where both changed the same field.
const EditTable = defineAsyncComponent(() => import('./EditTable.vue'))
const props = defineProps<{ edit: OpenEdit }>()
const conflicts = computed((): Edit[] =>
  props.edit.conflicts.map((conflict) => ({ ...conflict, to: valueAt(props.edit.form, conflict.path) })),
)
function quote(edits: Edit[]): string {
  const names = edits.map(({ path }) => `「${describePath(props.edit.form, path, props.edit.wording)}」`)
  return Array.from(new Set(names)).join('')
}
const typed = computed((): string => quote(props.edit.listTyped()))
const changes = computed((): string =>
  (props.edit.overtaken?.changes ?? []).map(({ name, from, to }) => `${name} ${from} → ${to}`).join('；'),
)
const hasChosen = ref(false)

function choose(row: number, keepsMine: boolean): void {
  hasChosen.value = true
  props.edit.choose(props.edit.conflicts[row]!, keepsMine)
}

const note = ref<HTMLElement>()
const bringIntoView = (): void => note.value?.scrollIntoView({ block: 'center' })
watch(
  () => props.edit.overtaken,
  () => {
    hasChosen.value = false
    bringIntoView()
  },
  { flush: 'post' },
)
</script>

<template>
  <div v-if="edit.overtaken" ref="note" class="told conflict w" role="alert">
    <span v-if="changes">{{ edit.overtaken.by }}刚才改了：<strong v-text="changes" />。</span>
    <template v-else-if="hasChosen && !conflicts.length">已选好。</template>
    <template v-else-if="!conflicts.length">{{ edit.overtaken.by }}刚才改了这张表以外的内容。</template>
    <template v-if="conflicts.length">
      <span>{{ edit.overtaken.by }}和您都改了{{ quote(conflicts) }}，请选用一个，再保存。</span>
      <EditTable
        v-slot="{ row, side }"
        :edits="conflicts"
        :root="edit.form"
        :wording="edit.wording"
        :from="edit.overtaken.by + '填的'"
        to="您填的"
        @vue:mounted="bringIntoView"
      >
        <button type="button" @click="choose(row, side === 1)">用{{ side ? '我' : edit.overtaken.by }}填的</button>
      </EditTable>
    </template>
    <span v-else>{{ typed && `您改的${typed}还在，` }}可以直接保存</span>
  </div>
</template>

<style scoped>
.conflict {
  overflow-wrap: anywhere;
}
button {
  margin-top: 6px;
}
</style>
