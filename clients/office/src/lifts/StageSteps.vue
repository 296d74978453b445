<script setup lang="ts">
import { computed, ref } from 'vue'
import CorrectButton from '../corrections/CorrectButton.vue'
import DownloadButton from '../parts/DownloadButton.vue'
import LineIcon from '../parts/LineIcon.vue'
import { useAskForm } from '../way/errand'
import { CODES } from '../words'
import { loadPaper } from './papers'
import StepDialog from './StepDialog.vue'
import StepRow from './StepRow.vue'
import type { Page, Step } from './terms'

// The official steps that stand under one stage of the ladder.
const props = defineProps<{ page: Page; stage: string }>()
defineEmits<{ changed: [] }>()
const id = props.page.plan.id!
const name = computed(() => CODES.lift_stage[props.stage]!)
const steps = computed(() => props.page.steps.items.filter((step) => step.stage === props.stage))
const hasPapers = computed((): boolean => steps.value.some((step) => step.file_ids.length))
const ask = useAskForm()
const opened = ref<Step>()
</script>

<template>
  <section class="card stage-steps" :aria-label="name + '的手续'">
    <h2>
      <LineIcon name="stamp" />{{ name }}
      <small v-if="stage === 'approval' && page.way.stage === 'payment'">可以和交款同时办</small>
      <DownloadButton
        v-if="stage === 'approval'"
        class="link"
        :name="page.plan.unit + '报批材料.pdf'"
        :load="() => loadPaper(id, 'permit')"
      >
        <LineIcon name="printer" /> 打印报批材料
      </DownloadButton>
      <button v-if="stage === 'settlement' && page.money.booked" class="link" @click="ask('settlement')">
        多退少补
      </button>
    </h2>
    <ul v-if="steps.length">
      <StepRow
        v-for="step in steps"
        :id="id"
        :key="step.step"
        :step="step"
        @open="opened = step"
        @stored="$emit('changed')"
      />
    </ul>
    <p v-else class="soft">这一阶段没有另外要办的手续。</p>
    <p v-if="hasPapers" class="n">
      <CorrectButton
        :id="id"
        of="lift-plans"
        name="各步骤的材料"
        words="更正材料、查看记录"
        @corrected="$emit('changed')"
      />
    </p>
    <StepDialog v-if="opened" :id="id" :step="opened" @close="opened = undefined" @stored="$emit('changed')" />
  </section>
</template>

<style scoped>
.stage-steps {
  border-color: var(--ink-3);
}
h2 > :deep(.link) {
  margin-left: auto;
  font-size: 14px;
  font-weight: 400;
}
.card h2 + ul {
  margin: 6px 0 -6px;
  padding: 0;
  list-style: none;
}
.n {
  font-size: 13px;
}
</style>
