<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRouter } from 'vue-router'
import { useAction } from '../api/action'
import { api, want } from '../api/client'
import { saveFile } from '../api/files'
import { session } from '../api/session'
import { daysAhead } from '../motions/draft'
import ActionNote from '../parts/ActionNote.vue'
import DeedDialog from '../parts/DeedDialog.vue'
import type { Scheme } from './scheme'
import SchemeVote from './SchemeVote.vue'
import PublishDialog from '../parts/PublishDialog.vue'

// The way of a scheme: shown to residents, publicised, voted on.
const props = defineProps<{ scheme: Scheme }>()
const emit = defineEmits<{ changed: [] }>()
const router = useRouter()
const params = { path: { id: props.scheme.id } }
const mayWrite = session.member!.rights.includes('schemes.write')
const naming = ref(false)
const withdrawing = ref(false)
const NOTICE_DAYS = 16 // 物业管理条例 art. 14: 15 whole days before an owners' vote
const VOTING_DAYS = 15

const print = useAction(() => saveFile(api.GET('/api/v1/staff/schemes/{id}/scheme.pdf', { params, parseAs: 'blob' }), props.scheme.title + '.pdf'))
const confirming = ref(false)
async function publish() {
  await want(api.POST('/api/v1/staff/schemes/{id}/publish', { params }))
  emit('changed')
}
const publicise = useAction(async () => {
  const notice = await want(api.POST('/api/v1/staff/schemes/{id}/notice', { params, body: {} }))
  await router.push(`/notices/${notice.id}/draft`)
})
const vote = useAction(async () => {
  const opens_at = daysAhead(NOTICE_DAYS, '09:00')
  const body = { kind: 'ordinary' as const, opens_at, closes_at: daysAhead(VOTING_DAYS, '18:00', opens_at) }
  const motion = await want(api.POST('/api/v1/staff/schemes/{id}/motion', { params, body }))
  await router.push(`/motions/${motion.id}/draft`)
})
async function withdraw(reason: string) {
  await want(api.POST('/api/v1/staff/schemes/{id}/withdraw', { params, body: { reason } }))
  emit('changed')
}
const needsVote = computed(() => !props.scheme.motion_id || ['not_passed', 'annulled', 'replaced'].includes(props.scheme.verdict))
</script>

<template>
  <ActionNote :refused="print.refused.value ?? publicise.refused.value ?? vote.refused.value" />
  <button :disabled="print.busy.value" @click="print.run">打印</button>
  <template v-if="mayWrite && scheme.status === 'open'">
    <button v-if="scheme.verdict !== 'passed'" @click="withdrawing = true">撤回</button>
    <RouterLink class="button" :to="`/schemes/${scheme.id}/draft`">修改方案</RouterLink>
    <button v-if="!scheme.published_at" class="go" :disabled="!scheme.contents.length" @click="confirming = true">给居民看</button>
    <template v-else>
      <button :class="{ go: !needsVote }" :disabled="publicise.busy.value" @click="publicise.run">写公示</button>
      <button v-if="needsVote" @click="naming = true">关联已有表决</button>
      <button v-if="needsVote" class="go" :disabled="vote.busy.value" @click="vote.run">请业主表决</button>
    </template>
  </template>
  <PublishDialog v-if="confirming" :title="scheme.title" :audience="{ type: 'estate', id: scheme.estate_id }" :run="publish" @close="confirming = false">
    <p>共 {{ scheme.contents.length }} 项改造内容，发布后居民可以在手机上查看。</p>
  </PublishDialog>
  <SchemeVote v-if="naming" :id="scheme.id" @close="naming = false" @named="$emit('changed')" />
  <DeedDialog v-if="withdrawing" title="撤回这个方案？" deed="撤回" stay="不撤回" reason="撤回的原因，居民会看到" :run="withdraw" @close="withdrawing = false">
    <p>{{ scheme.title }}。撤回后不能恢复，要重新写。</p>
  </DeedDialog>
</template>
