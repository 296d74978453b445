<script setup lang="ts">
// The agreement of a lift's `plan`, or the certificate of a `pledge`.
import { computed, ref } from 'vue'
import { call } from '../../api/call'
import Opening from '../../parts/Opening.vue'
import PaperText from '../../parts/PaperText.vue'
import Screen from '../../parts/Screen.vue'
import { goBack } from '../../platform/navigate'
import { onPageLoad } from '../../platform/params'
import { openPaper } from '../../use/files'
import { useQuery } from '../../use/query'
import { sayPaper } from '../../words/paper'
import { sayStale } from '../../words/stale'

const id = ref('')
const isAgreement = ref(false)
const version = ref('') // that the page before has shown; a stored text of another one is not used
const title = computed(() => (isAgreement.value ? '协议' : '出资证明'))
const pdf = computed(() =>
  isAgreement.value ? `/api/v1/lift-plans/${id.value}/agreement.pdf` : `/api/v1/pledges/${id.value}/certificate.pdf`,
)
const { data, at, failed, show } = useQuery(() => `paper.${id.value}.${version.value}`, loadBlocks)

async function loadBlocks() {
  const path = { id: id.value }
  if (isAgreement.value) return (await call('get', '/api/v1/lift-plans/{id}/agreement', { path })).blocks
  return (await call('get', '/api/v1/pledges/{id}/certificate', { path })).blocks
}
onPageLoad((page) => {
  id.value = page.plan ?? page.pledge ?? ''
  isAgreement.value = !!page.plan
  version.value = page.version ?? ''
  void show()
})
</script>
<template>
  <Screen
    v-if="data"
    :title="title"
    :who="isAgreement ? '现在的这一版' : '要盖章的，请找社区'"
    :aloud="sayPaper(data)"
    :strip="sayStale(failed, at)"
  >
    <PaperText :blocks="data" />
    <button class="more" @click="openPaper(pdf)">打开打印用的文件 ›</button>
    <template #foot><button class="do" @click="goBack">看完了</button></template>
  </Screen>
  <Opening v-else :title="title" :failed="failed" @again="show" />
</template>
