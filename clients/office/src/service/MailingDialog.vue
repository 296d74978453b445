<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
import { api, want } from '../api/client'
import { saveBlob } from '../api/files'
import { useQuery } from '../api/query'
import { downloadLetters } from '../papers/printPapers'
import ActionNote from '../parts/ActionNote.vue'
import FormDialog from '../parts/FormDialog.vue'
import ProgressLine from '../parts/ProgressLine.vue'
import { paperOf } from '../polls/poll'
import UnreleasedNote from '../system/UnreleasedNote.vue'
import { loadRecipients, type Motion } from './service'

// Prints the papers with address sheets: of all who live elsewhere and are not served, or of one voter.
const props = defineProps<{ motion: Motion; voterId?: string }>()
defineEmits<{ close: [] }>()
const recipients = useQuery(() => loadRecipients(props.motion.id, props.voterId))
const all = computed(() => recipients.data.value ?? [])
const total = computed(() => all.value.reduce((sum, r) => sum + r.letters, 0))
const check = useQuery(() => {
  const params = { path: { id: props.motion.id }, query: { voter_id: props.voterId, by_post: true } }
  return want(api.GET('/api/v1/staff/motions/{id}/print-check', { params }))
})
const pages = computed(() => check.data.value?.pages)
const warnings = computed(() =>
  [
    { words: '没有通讯地址，须补录地址、另行送达或者公告', voters: all.value.filter((r) => !r.letters) },
    { words: '曾有信件退回，请先核实地址', voters: all.value.filter((r) => r.returned) },
    { words: '的姓名或地址有生僻字，印为〓，请手写补上', voters: all.value.filter((r) => r.unprintable) },
  ].filter(({ voters }) => voters.length),
)
const form = reactive({ return_to: '', purpose: '邮寄表决票' })
const done = ref<number>()

async function print() {
  done.value = 0
  try {
    const file = await downloadLetters(props.motion.id, { ...form, voter_id: props.voterId }, (n) => (done.value = n))
    saveBlob(file, props.motion.title + '邮寄材料.pdf')
  } finally {
    done.value = undefined
  }
}
</script>

<template>
  <FormDialog title="打印邮寄材料" deed="生成 PDF" :run="print" @close="$emit('close')">
    <UnreleasedNote in-dialog />
    <ActionNote class="w" :refused="recipients.failed.value ?? check.failed.value" />
    <p v-if="total" class="w">
      共 {{ total }} 封{{ voterId ? '' : '，寄给不住在本小区、尚未送达的业主' }}。每封有地址页和{{
        paperOf(motion)
      }}。<template v-if="pages">单面打印共 {{ pages }} 张，双面打印共 {{ pages / 2 }} 张。</template>
    </p>
    <p v-else-if="recipients.data.value" class="w">没有可以寄出的信。居住情况和通讯地址可在房屋页面补录。</p>
    <p v-for="{ words, voters } in warnings" :key="words" class="told w" role="region" :aria-label="words" tabindex="0">
      {{ voters.length }} 户{{ words }}：<br />
      <RouterLink v-for="r in voters" :key="r.voter_id" :to="'/homes/' + r.property_id">{{ r.label }}</RouterLink>
    </p>
    <label class="w">寄回地址和收件人（印在地址页上）<input v-model="form.return_to" required maxlength="120" /></label>
    <p class="w hint">使用了哪些通讯地址，会记入操作记录。</p>
    <ProgressLine
      v-if="done !== undefined"
      class="w"
      :label="`已生成 ${done} / ${total} 封`"
      :done="done"
      :total="total"
    />
  </FormDialog>
</template>

<style scoped>
.told {
  max-height: 110px;
  overflow-y: auto;
}
.told a {
  display: inline-block;
  margin-right: 12px;
  text-decoration: underline;
}
</style>
