<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../api/action'
import { api, want } from '../api/client'
import { saveFile } from '../api/files'
import { session } from '../api/session'
import ActionNote from '../parts/ActionNote.vue'
import DeedDialog from '../parts/DeedDialog.vue'
import DownloadButton from '../parts/DownloadButton.vue'
import MenuButton from '../parts/MenuButton.vue'
import { onAskedForm } from '../way/errand'
import { dateOf } from '../words'
import type { Scheme } from './scheme'
import SchemePublish from './SchemePublish.vue'
import SchemeVote from './SchemeVote.vue'

// The way of a scheme: shown to residents, publicised, voted on.
const props = defineProps<{ scheme: Scheme }>()
const emit = defineEmits<{ changed: [] }>()
const params = { path: { id: props.scheme.id } }
const mayWrite = session.member!.rights.includes('schemes.write')
const naming = ref(false)
const withdrawing = ref(false)

const print = useAction(() => saveFile(api.GET('/api/v1/staff/schemes/{id}/scheme.pdf', { params, parseAs: 'blob' }), props.scheme.title + '.pdf'))
const confirming = ref(false)
onAskedForm(['publish'], () => (confirming.value = mayWrite && !props.scheme.published_at))
async function withdraw(reason: string) {
  await want(api.POST('/api/v1/staff/schemes/{id}/withdraw', { params, body: { reason } }))
  emit('changed')
}
const needsVote = computed(() => !props.scheme.motion_id || (['not_passed', 'undetermined', 'annulled', 'replaced'].includes(props.scheme.verdict) && !props.scheme.suspended))
const voteLink = '/motions/new?scheme=' + props.scheme.id
const isPosted = computed(() => !!props.scheme.publicity?.notice_id)
const isBeingShown = computed(() => (props.scheme.publicity?.ends_on ?? '') >= dateOf())
const loadPoster = () => api.GET('/api/v1/staff/notices/{id}/poster.pdf', { params: { path: { id: props.scheme.publicity!.notice_id! } }, parseAs: 'blob' })
const publicityStep = computed(() => {
  const draft = props.scheme.publicity?.draft_id
  if (draft) return { words: '打开公示草稿', link: `/notices/${draft}/draft` }
  return { words: '起草方案公示', link: '/notices/new?scheme=' + props.scheme.id }
})
</script>

<template>
  <ActionNote :refused="print.refused.value" />
  <button :disabled="print.busy.value" @click="print.run">打印</button>
  <template v-if="mayWrite && scheme.status === 'open'">
    <MenuButton words="更多">
      <RouterLink v-if="scheme.published_at" class="button" :to="`/schemes/${scheme.id}/draft`">修改方案</RouterLink>
      <RouterLink v-if="isPosted" class="button" :to="publicityStep.link">{{ publicityStep.words }}</RouterLink>
      <RouterLink v-else-if="scheme.published_at && needsVote" class="button" :to="voteLink">发起方案表决</RouterLink>
      <button v-if="scheme.published_at && needsVote" @click="naming = true">关联已有表决</button>
      <button v-if="scheme.verdict !== 'passed'" @click="withdrawing = true">撤回</button>
    </MenuButton>
    <RouterLink v-if="!scheme.published_at" class="button" :to="`/schemes/${scheme.id}/draft`">修改方案</RouterLink>
    <button v-if="!scheme.published_at" class="go" :disabled="!scheme.contents.length" @click="confirming = true">公布并公示</button>
    <RouterLink v-else-if="!isPosted" class="button go" :to="publicityStep.link">{{ publicityStep.words }}</RouterLink>
    <RouterLink v-else-if="needsVote" class="button" :class="{ go: !isBeingShown }" :to="voteLink">发起方案表决</RouterLink>
    <DownloadButton v-if="isBeingShown" class="go" :name="scheme.title + '公示.pdf'" :load="loadPoster">打印公示</DownloadButton>
  </template>
  <SchemePublish v-if="confirming" :scheme="scheme" @close="confirming = false" @published="$emit('changed')" />
  <SchemeVote v-if="naming" :scheme="scheme" @close="naming = false" @named="$emit('changed')" />
  <DeedDialog v-if="withdrawing" title="撤回这个方案？" deed="撤回" stay="不撤回" reason="撤回的原因，居民会看到" :run="withdraw" @close="withdrawing = false">
    <p>{{ scheme.title }}。撤回后不能恢复，要重新写。</p>
  </DeedDialog>
</template>
