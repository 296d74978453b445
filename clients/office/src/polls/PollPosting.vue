<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../api/action'
import { api } from '../api/client'
import { tick, type Line } from '../checklist/checklist'
import GroupDialog from '../checklist/GroupDialog.vue'
import PostingDialog from '../checklist/PostingDialog.vue'
import PrintDialog from '../papers/PrintDialog.vue'
import ActionNote from '../parts/ActionNote.vue'
import DownloadButton from '../parts/DownloadButton.vue'
import LineIcon from '../parts/LineIcon.vue'
import UnreleasedNote from '../system/UnreleasedNote.vue'
import { onAskedForm } from '../way/errand'
import { day, fullDayAndTime } from '../words'
import type { Motion } from './poll'
import PollStep from './PollStep.vue'

// Step 1: print the notice and say that it hangs. A poll that has ended has the line only if it was ticked.
const props = defineProps<{ motion: Motion; line?: Line; isOpened: boolean; isExtended: boolean }>()
const emit = defineEmits<{ changed: []; posted: [] }>()
const form = ref('')
const isCopied = ref(false)
const mayPrint = computed(() => props.motion.allowed.includes('print_papers'))
onAskedForm(['print_papers', 'tell_group'], (code) => (form.value = code))

const detail = computed((): string => {
  if (props.isExtended) return `已延长到${fullDayAndTime(props.motion.closes_at)}，请张贴新的公告。`
  if (props.isOpened) return '打印公告，贴到各单元门口。'
  return props.line?.ticked_at ? day(props.line.ticked_at) + '已张贴' : '没有登记'
})

const loadNotice = () =>
  api.GET('/api/v1/staff/motions/{id}/notice.pdf', { params: { path: { id: props.motion.id } }, parseAs: 'blob' })

const post = useAction(async () => {
  await tick(props.motion.id, 'post_notice')
  emit('posted')
})

function close(): void {
  form.value = ''
  emit('changed')
}
</script>

<template>
  <PollStep :number="1" title="张贴公告" :detail="detail" :is-done="line?.done" :is-opened="isOpened">
    <template #detail>
      <button v-if="!isOpened && (line?.tickable || line?.file_ids)" class="link" @click="form = 'post_notice'">
        {{ line.file_ids ? '看照片' : line.done ? '更正' : '补登' }}
      </button>
    </template>
    <template v-if="mayPrint" #aside>
      <DownloadButton class="link" :name="motion.title + '公告.pdf'" :load="loadNotice">
        <LineIcon name="printer" /> 打印公告
      </DownloadButton>
      <button class="link" @click="form = 'print_papers'"><LineIcon name="printer" /> 打印征询表</button>
      <button class="link" @click="form = 'tell_group'">
        <LineIcon name="megaphone" /> {{ isCopied ? '已复制，请粘贴' : '复制群消息' }}
      </button>
    </template>
    <p>公告上写明了怎样参加。不用手机的住户，请发给征询表，收回后在第 2 步录入。</p>
    <UnreleasedNote />
    <ActionNote :refused="post.refused.value" />
    <p>
      <button class="go posted" :disabled="post.busy.value" @click="post.run"><LineIcon name="pin" /> 已张贴</button>
    </p>
    <template #foot>
      <PostingDialog v-if="form === 'post_notice' && line" :id="motion.id" of="motions" :line="line" @close="close" />
      <PrintDialog v-if="form === 'print_papers'" :motion="motion" @close="close" />
      <GroupDialog v-if="form === 'tell_group'" :id="motion.id" of="motions" @copied="isCopied = true" @close="close" />
    </template>
  </PollStep>
</template>

<style scoped>
.posted {
  padding: 9px 32px;
  font-size: 15px;
}
</style>
