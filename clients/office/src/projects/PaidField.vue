<script setup lang="ts">
import { yuan } from '../words'
import type { Project } from './writes'

// The share of a project's bills that is paid, in per cent. Left empty, it stays as the ledger has it.
defineProps<{ project: Project }>()
const percent = defineModel<number | ''>({ required: true })
</script>

<template>
  <label>
    工程款已付（%，选填）
    <input v-model.number="percent" type="number" min="0" max="100" step="0.01" />
  </label>
  <p class="w soft">
    <template v-if="project.total_fen">占总投资 {{ yuan(project.total_fen) }} 元的比例。</template>
    <template v-if="project.paid_given">不填则仍为 {{ project.paid_bp / 100 }}%。</template>
    <template v-else>不清楚的可以不填，报表写“未填”，以后在“付款进度”一格里补。</template>
    <template v-if="project.zone_payment?.given">
      片区的支付进度现为 {{ project.zone_payment.paid_bp! / 100 }}%；各小区改为一致后随之改变。
    </template>
  </p>
</template>
