<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../api/action'
import ActionNote from '../parts/ActionNote.vue'
import { onAskedForm } from '../way/errand'
import { FORMS, printQuestionnaire, tick, type Line } from './checklist'
import ChecklistRow from './ChecklistRow.vue'
import GroupDialog from './GroupDialog.vue'
import PostingDialog from './PostingDialog.vue'

// The lines of a running survey's checklist, and the forms that they open.
// `leave` says that a line leads to another page.
const props = defineProps<{ id: string; lines: Line[] }>()
const emit = defineEmits<{ changed: []; leave: [] }>()
const form = ref('')
const isCopied = ref(false)
const lineOf = (code: Line['code']): Line | undefined => props.lines.find((line) => line.code === code)
const posting = computed(() => lineOf('post_notice'))

const open = useAction(async (code: string) => {
  isCopied.value = false
  if (code === 'print_papers') {
    await printQuestionnaire(props.id)
    emit('changed')
  } else {
    form.value = code
  }
})
onAskedForm(FORMS, (code) => void open.run(code))

const toggle = useAction(async (line: Line) => {
  isCopied.value = false
  if (line.file_ids?.length) return open.run(line.code) // its form says that the photos go too
  await tick(props.id, line.code, { done: !line.done })
  emit('changed')
})

function close(): void {
  form.value = ''
  emit('changed')
}
</script>

<template>
  <div class="checklist">
    <ol>
      <ChecklistRow
        v-for="line in lines"
        :key="line.code"
        :line="line"
        @open="open.run"
        @toggle="toggle.run(line)"
        @leave="emit('leave')"
      />
    </ol>
    <ActionNote class="outcome" :refused="open.refused.value ?? toggle.refused.value" :done="isCopied">
      已复制，请粘贴到群里。
    </ActionNote>
    <PostingDialog v-if="form === 'post_notice' && posting" :id="id" of="surveys" :line="posting" @close="close" />
    <GroupDialog v-if="form === 'tell_group'" :id="id" of="surveys" @copied="isCopied = true" @close="close" />
  </div>
</template>

<style scoped>
.checklist {
  padding: 2px 20px;
}
ol {
  margin: 0;
  padding: 0;
  list-style: none;
}
.outcome {
  margin-bottom: 12px;
}
</style>
