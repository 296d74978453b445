<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRouter } from 'vue-router'
import { useAction } from '../api/action'
import { api, want } from '../api/client'
import { session } from '../api/session'
import { hasQuestions } from '../assemblies/questions'
import ScansDialog from '../checklist/ScansDialog.vue'
import DecisionActions from './DecisionActions.vue'
import MotionChanges from './MotionChanges.vue'
import MotionPapers from './MotionPapers.vue'
import ActionNote from '../parts/ActionNote.vue'
import MenuButton from '../parts/MenuButton.vue'
import SpotCheckDialog from '../seal/SpotCheckDialog.vue'
import { onAskedForm } from '../way/errand'
import { nounOf, type Motion } from '../polls/poll'
import ResultDownloads from './ResultDownloads.vue'

// The head of a vote's page: its papers under 打印, and under 更多 all that is seldom needed.
const props = defineProps<{ motion: Motion; lacksQuorum: boolean }>()
const emit = defineEmits<{ changed: [] }>()
const router = useRouter()
const conducts = session.member!.rights.includes('motions.conduct')
const here = '/motions/' + props.motion.id
const form = ref('')
const may = (deed: Motion['allowed'][number]): boolean => props.motion.allowed.includes(deed)
const hasEnded = computed(() => ['closed', 'cancelled'].includes(props.motion.status))
onAskedForm(['add_scans', 'tell_owners'], (code) => (form.value = code))

function close(): void {
  form.value = ''
  emit('changed')
}

const copy = useAction(async () => {
  const draft = await want(api.POST('/api/v1/staff/motions/{id}/copy', { params: { path: { id: props.motion.id } } }))
  await router.push(`/motions/${draft.id}/draft`)
})
</script>

<template>
  <ActionNote :refused="copy.refused.value" />
  <MenuButton words="打印"><MotionPapers :motion="motion" @printed="emit('changed')" /></MenuButton>
  <MenuButton words="更多">
    <RouterLink v-if="motion.status !== 'cancelled'" class="button" :to="here + '?tab=details'"
      >{{ hasQuestions(motion) && !hasEnded ? '议题、' : '' }}各户和统计</RouterLink
    >
    <RouterLink v-if="conducts" class="button" :to="here + '?tab=reach'">通知与送达</RouterLink>
    <RouterLink v-if="conducts" class="button" :to="here + '?tab=receipts'">收票登记</RouterLink>
    <RouterLink v-if="conducts && !hasEnded" class="button" :to="here + '?tab=details&do=check_roll'">
      名册更正
    </RouterLink>
    <template v-if="may('check_paper')">
      <RouterLink class="button" :to="here + '?do=enter_scans'">连同照片录入</RouterLink>
      <RouterLink class="button" :to="here + '?tab=conflicts'">不一致的票</RouterLink>
      <button @click="form = 'add_scans'">补传照片</button>
      <button @click="form = 'tell_owners'">登记抽查</button>
    </template>
    <template v-if="motion.status === 'closed'">
      <ResultDownloads :motion="motion" />
      <DecisionActions :motion="motion" />
      <button v-if="may('copy')" :disabled="copy.busy.value" @click="copy.run">复制为新{{ nounOf(motion) }}</button>
    </template>
    <MotionChanges :motion="motion" :lacks-quorum="lacksQuorum" @changed="emit('changed')" />
  </MenuButton>
  <button v-if="motion.status === 'cancelled' && may('copy')" class="go" :disabled="copy.busy.value" @click="copy.run">
    复制为新{{ nounOf(motion) }}
  </button>
  <ScansDialog v-if="form === 'add_scans'" :id="motion.id" @close="close" />
  <SpotCheckDialog v-if="form === 'tell_owners'" :motion="motion" @close="close" />
</template>
