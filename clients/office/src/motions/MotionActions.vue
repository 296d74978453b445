<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRouter } from 'vue-router'
import { useAction } from '../api/action'
import { api, want, type Schema } from '../api/client'
import { session } from '../api/session'
import ActionNote from '../parts/ActionNote.vue'
import MenuButton from '../parts/MenuButton.vue'
import { isSealWaiting } from '../seal/matters'
import { onAskedForm } from '../way/errand'
import DecisionActions from './DecisionActions.vue'
import MotionChanges from './MotionChanges.vue'
import MotionPapers from './MotionPapers.vue'
import PostResultButton from './PostResultButton.vue'
import SealDialog from './SealDialog.vue'

// The head of a vote's page: the deed of its present state in green, papers under 打印, rare actions under 更多.
const props = defineProps<{ motion: Schema['StaffMotionBody'] }>()
const emit = defineEmits<{ changed: [] }>()
const router = useRouter()
const isSealing = ref(false)
const may = (deed: Schema['StaffMotionBody']['allowed'][number]) => props.motion.allowed.includes(deed)
const conducts = session.member!.rights.includes('motions.conduct')
const here = computed(() => '/motions/' + props.motion.id)
const state = computed(() => (props.motion.hold && props.motion.status !== 'cancelled' ? 'held' : props.motion.status))
const maySeal = computed(() => state.value === 'counting' && may('close') && !isSealWaiting(props.motion))

onAskedForm(['seal'], () => (isSealing.value = maySeal.value))

const copy = useAction(async () => {
  const draft = await want(api.POST('/api/v1/staff/motions/{id}/copy', { params: { path: { id: props.motion.id } } }))
  await router.push(`/motions/${draft.id}/draft`)
})
</script>

<template>
  <ActionNote :refused="copy.refused.value" />
  <template v-if="state === 'counting' || state === 'held'">
    <RouterLink v-if="may('check_paper')" class="button" :to="here + '/receipts'">收票登记</RouterLink>
    <RouterLink v-if="may('enter_paper')" class="button" :to="here + '/papers'">录入纸质票</RouterLink>
  </template>
  <MenuButton words="打印"><MotionPapers :motion="motion" @printed="emit('changed')" /></MenuButton>
  <MenuButton words="更多">
    <template v-if="state === 'closed'">
      <button v-if="may('copy')" :disabled="copy.busy.value" @click="copy.run">复制为新表决</button>
      <DecisionActions :motion="motion" />
    </template>
    <MotionChanges :motion="motion" @changed="emit('changed')" />
  </MenuButton>
  <RouterLink v-if="state === 'scheduled' && conducts" class="button go" :to="here + '?tab=reach'">送达表决票</RouterLink>
  <RouterLink v-if="state === 'open' && may('enter_paper')" class="button go" :to="here + '/papers'">录入纸质票</RouterLink>
  <button v-if="maySeal" class="go" @click="isSealing = true">封存结果</button>
  <PostResultButton :motion="motion" @posted="emit('changed')" />
  <button v-if="state === 'cancelled' && may('copy')" class="go" :disabled="copy.busy.value" @click="copy.run">复制为新表决</button>
  <SealDialog v-if="isSealing" :motion="motion" @close="isSealing = false" @sealed="emit('changed')" @changed="emit('changed')" />
</template>
