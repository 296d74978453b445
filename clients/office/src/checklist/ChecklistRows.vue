<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { useAction } from '../api/action'
import { api, want, type Schema } from '../api/client'
import PrintDialog from '../papers/PrintDialog.vue'
import ActionNote from '../parts/ActionNote.vue'
import FormDialog from '../parts/FormDialog.vue'
import { onAskedForm } from '../way/errand'
import { printQuestionnaire, tick, type Line, type Owner } from './checklist'
import ChecklistRow from './ChecklistRow.vue'
import GroupDialog from './GroupDialog.vue'
import PostingDialog from './PostingDialog.vue'
import ScansDialog from './ScansDialog.vue'
import ServeDialog from './ServeDialog.vue'

// The lines of a running vote's or survey's checklist, and the forms that they open.
// `leave` says that a line leads to another page.
const props = defineProps<{ id: string; of: Owner; lines: Line[] }>()
const emit = defineEmits<{ changed: []; leave: [] }>()
const FORMS = ['post_notice', 'print_papers', 'tell_group', 'serve_homes', 'add_scans', 'tell_owners']
const form = ref('')
const isCopied = ref(false)
const motion = shallowRef<Schema['StaffMotionBody']>()
const lineOf = (code: Line['code']): Line | undefined => props.lines.find((line) => line.code === code)
const posting = computed(() => lineOf('post_notice'))
const untold = computed(() => lineOf('tell_owners')?.warnings?.flatMap((warning) => warning.homes) ?? [])

const open = useAction(async (code: string) => {
  isCopied.value = false
  if (code === 'print_papers') {
    if (props.of === 'surveys') return printQuestionnaire(props.id).then(() => emit('changed'))
    motion.value = await want(api.GET('/api/v1/staff/motions/{id}', { params: { path: { id: props.id } } }))
  }
  form.value = code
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
        :id="id"
        :key="line.code"
        :line="line"
        :of="of"
        @open="open.run"
        @toggle="toggle.run(line)"
        @leave="emit('leave')"
      />
    </ol>
    <ActionNote class="outcome" :refused="open.refused.value ?? toggle.refused.value" :done="isCopied">
      已复制，请粘贴到群里。
    </ActionNote>
    <PostingDialog v-if="form === 'post_notice' && posting" :id="id" :of="of" :line="posting" @close="close" />
    <PrintDialog v-if="form === 'print_papers' && motion" :motion="motion" @close="close" />
    <GroupDialog v-if="form === 'tell_group'" :id="id" :of="of" @copied="isCopied = true" @close="close" />
    <ServeDialog v-if="form === 'serve_homes'" :id="id" @close="close" />
    <ScansDialog v-if="form === 'add_scans'" :id="id" @close="close" />
    <FormDialog
      v-if="form === 'tell_owners'"
      title="抽查纸质票"
      deed="已抽查"
      :run="() => tick(id, 'tell_owners')"
      @close="close"
    >
      <p class="w">下列各户的纸质票已经录入，业主没有收到消息。请打电话或上门，问明是否本人投的票：</p>
      <p class="w homes">{{ untold.join('、') }}</p>
      <p class="w hint">系统记下抽查人和时间。业主说没有投过的，请到“待核实”登记业主否认。</p>
    </FormDialog>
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
.homes {
  max-height: 40vh;
  overflow-y: auto;
  font-weight: 600;
}
</style>
