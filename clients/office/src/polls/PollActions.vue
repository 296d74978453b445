<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRouter } from 'vue-router'
import { useAction } from '../api/action'
import { api, want } from '../api/client'
import { session } from '../api/session'
import { tick } from '../checklist/checklist'
import ScansDialog from '../checklist/ScansDialog.vue'
import DecisionActions from '../motions/DecisionActions.vue'
import MotionChanges from '../motions/MotionChanges.vue'
import MotionPapers from '../motions/MotionPapers.vue'
import ActionNote from '../parts/ActionNote.vue'
import FormDialog from '../parts/FormDialog.vue'
import MenuButton from '../parts/MenuButton.vue'
import { onAskedForm } from '../way/errand'
import type { Motion } from './poll'
import PollFiles from './PollFiles.vue'

// The head of a poll's page. The guards of an owners' vote work here too, and stand under 更多.
const props = defineProps<{ motion: Motion; lacksQuorum: boolean }>()
const emit = defineEmits<{ changed: [] }>()
const router = useRouter()
const conducts = session.member!.rights.includes('motions.conduct')
const here = '/motions/' + props.motion.id
const form = ref('')
const may = (deed: Motion['allowed'][number]): boolean => props.motion.allowed.includes(deed)
const hasEnded = computed(() => ['closed', 'cancelled'].includes(props.motion.status))
onAskedForm(['add_scans', 'tell_owners'], (code) => (form.value = code))

const copy = useAction(async () => {
  const draft = await want(api.POST('/api/v1/staff/motions/{id}/copy', { params: { path: { id: props.motion.id } } }))
  await router.push(`/motions/${draft.id}/draft`)
})
</script>

<template>
  <ActionNote :refused="copy.refused.value" />
  <MenuButton words="打印"><MotionPapers :motion="motion" @printed="emit('changed')" /></MenuButton>
  <MenuButton words="更多">
    <RouterLink v-if="motion.status !== 'cancelled'" class="button" :to="here + '?tab=details'">各户和统计</RouterLink>
    <RouterLink v-if="conducts" class="button" :to="here + '?tab=reach'">通知与送达</RouterLink>
    <template v-if="may('check_paper')">
      <RouterLink class="button" :to="here + '/papers'">连同扫描件录入</RouterLink>
      <RouterLink class="button" :to="here + '/receipts'">收票登记</RouterLink>
      <button @click="form = 'add_scans'">补传照片</button>
      <button @click="form = 'tell_owners'">登记抽查</button>
    </template>
    <template v-if="motion.status === 'closed'">
      <PollFiles :motion="motion" />
      <DecisionActions :motion="motion" />
    </template>
    <button v-if="hasEnded && may('copy')" :disabled="copy.busy.value" @click="copy.run">复制为新征询</button>
    <MotionChanges :motion="motion" :lacks-quorum="lacksQuorum" @changed="emit('changed')" />
  </MenuButton>
  <ScansDialog v-if="form === 'add_scans'" :id="motion.id" @close="form = ''" />
  <FormDialog
    v-if="form === 'tell_owners'"
    title="抽查征询表"
    deed="已抽查"
    :run="() => tick(motion.id, 'tell_owners')"
    @close="form = ''"
  >
    <p class="w">意愿征询不要求抽查。已经打电话或上门问过业主的，可以在此记下抽查人和时间。</p>
    <p class="w hint">业主说没有填过的，请到“待核实”登记业主否认。</p>
  </FormDialog>
</template>
