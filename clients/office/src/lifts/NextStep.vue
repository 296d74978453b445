<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRouter } from 'vue-router'
import { useAction } from '../api/action'
import { api } from '../api/client'
import ActionNote from '../parts/ActionNote.vue'
import DownloadButton from '../parts/DownloadButton.vue'
import StepBar from '../parts/StepBar.vue'
import { findNext, STAGES, type Progress, type Step } from './next'
import { draftPublicity } from './publicity'
import StepDialog from './StepDialog.vue'
import { draftVote } from './vote'

// The one thing to do next for a variant, with its button.
const props = defineProps<{ id: string; progress: Progress }>()
defineEmits<{ sign: []; changed: [] }>()
const router = useRouter()
const next = computed(() => findNext(props.progress))
const noted = ref<Step>()
const vote = useAction(async () => router.push(await draftVote(props.id)))
const publicise = useAction(async () =>
  router.push(`/notices/${await draftPublicity(props.id, props.progress.plan)}/draft`),
)
const loadSheet = () =>
  api.GET('/api/v1/staff/lift-plans/{id}/signatures.pdf', { params: { path: { id: props.id } }, parseAs: 'blob' })
const showSettlement = () => document.getElementById('settlement')?.scrollIntoView()
</script>

<template>
  <section class="card" aria-label="下一步">
    <StepBar :steps="STAGES" :now="next.stage" />
    <div class="next-step">
      <div>
        <h2>
          下一步：{{ next.title }} <small>{{ progress.plan.title }}</small>
        </h2>
        <p>{{ next.text }}</p>
      </div>
      <button v-if="next.stage === STAGES.length - 1" :class="{ go: !next.step }" @click="showSettlement">
        查看结算
      </button>
      <RouterLink v-else-if="progress.state.in_force" class="button" :to="'/funds/lift/' + id">收取各户出资</RouterLink>
      <RouterLink v-if="next.link" class="button go" :to="next.link.to">{{ next.link.words }}</RouterLink>
      <button v-if="next.action === 'vote'" class="go" :disabled="vote.busy.value" @click="vote.run">新建表决</button>
      <template v-if="next.action === 'sign'">
        <DownloadButton :name="progress.plan.unit + '签字表.pdf'" :load="loadSheet">打印签字表</DownloadButton>
        <button class="go" @click="$emit('sign')">登记签字</button>
      </template>
      <button v-if="next.action === 'publicise'" class="go" :disabled="publicise.busy.value" @click="publicise.run">
        起草方案公示
      </button>
      <button v-if="next.step" class="go" @click="noted = next.step">登记这一步</button>
    </div>
    <ActionNote :refused="vote.refused.value ?? publicise.refused.value" />
    <StepDialog v-if="noted" :id="id" :step="noted" @close="noted = undefined" @stored="$emit('changed')" />
  </section>
</template>

<style scoped>
.next-step {
  display: flex;
  align-items: center;
  gap: 8px;
}
.next-step > div {
  flex: 1;
  min-width: 0;
}
.next-step h2 + p {
  margin-top: 2px;
}
</style>
