<script setup lang="ts">
import { computed } from 'vue'
import { api, want } from '../api/client'
import EndingButton from '../endings/EndingButton.vue'
import { confirmEnding, declineEnding, type Ending, type EndingFields } from '../endings/endings'
import DeedButton from '../parts/DeedButton.vue'
import type { Doubt } from './doubts'

// What the reader can decide of an open doubt, and who decides the rest.
const props = defineProps<{ doubt: Doubt }>()
const emit = defineEmits<{ changed: [] }>()

const OUTCOMES = { struck: '作废', stands: '认定有效' }
type Outcome = keyof typeof OUTCOMES

const allowed = computed(() => props.doubt.allowed as Outcome[])
const proposed = computed(() => props.doubt.proposed && OUTCOMES[props.doubt.proposed as Outcome])
const isDenied = computed(() => props.doubt.cause === 'denied')
const needsScan = (outcome: Outcome): boolean => outcome === 'stands' && !!props.doubt.needs_scan

function labelPapers(outcome: Outcome): string {
  if (outcome === 'struck' || !props.doubt.on_paper) return '核查材料（选填）'
  const reader = props.doubt.shares_paper || !isDenied.value ? '' : '；业主能看到，勿含其他住户'
  return `签字原件的扫描件（${needsScan(outcome) ? '必传' : '可补传'}${reader}）`
}

async function decide(outcome: Outcome, { reason, file_ids }: EndingFields, dry_run: boolean): Promise<Ending> {
  const params = { path: { id: props.doubt.id }, query: { dry_run } }
  const body = { outcome, reason, file_ids }
  return (await want(api.POST('/api/v1/staff/doubts/{id}/decide', { params, body }))).ending
}
</script>

<template>
  <template v-if="proposed">
    <p class="told">已提议{{ proposed }}，尚未生效。理由：{{ doubt.reason }}</p>
    <p v-if="!allowed.length">请另一名工作人员复核：两人中须有一名来自街道，登记这项否认的人不能复核。</p>
    <div class="outcomes">
      <EndingButton
        v-if="allowed.length"
        words="复核"
        :title="`${proposed}：${doubt.label}`"
        reason-optional
        :send="(fields, dryRun) => confirmEnding(doubt.ending_id!, fields, dryRun)"
        @done="emit('changed')"
      />
      <DeedButton
        :words="allowed.length ? '不予通过' : '取消申请'"
        :title="`${proposed}：${doubt.label}`"
        reason="理由"
        :run="(reason) => declineEnding(doubt.ending_id!, reason)"
      >
        这项提议不生效，此事仍待核实。
      </DeedButton>
    </div>
  </template>
  <p v-else-if="!allowed.length" class="told">这项否认由您登记，请街道或本社区的其他工作人员核实。</p>
  <template v-else>
    <p v-if="doubt.act === 'answer'">本户的产权人、家里人或租户以本人身份填的，认定有效；否则作废。</p>
    <p v-else-if="doubt.act !== 'candidacy'">当天有权的产权人、共有人或代理人所签的，认定有效；否则作废。</p>
    <p v-if="doubt.needs_scan">认定有效须上传签字原件的扫描件；作废不用。</p>
    <div class="outcomes">
      <EndingButton
        v-for="outcome in allowed"
        :key="outcome"
        :words="OUTCOMES[outcome]"
        :title="`${OUTCOMES[outcome]}：${doubt.label}`"
        :reason-label="isDenied ? '理由（业主能看到）' : undefined"
        :papers="labelPapers(outcome)"
        :papers-required="needsScan(outcome)"
        previews-papers
        :send="(fields, dryRun) => decide(outcome, fields, dryRun)"
        @done="emit('changed')"
      />
    </div>
    <p v-if="!allowed.includes('stands')" class="soft">认定有效须由没有参与录入、核对的街道工作人员办理。</p>
  </template>
</template>

<style scoped>
.outcomes {
  display: flex;
  flex-wrap: wrap;
  gap: 8px;
}
</style>
