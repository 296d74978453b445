<script setup lang="ts">
import { computed, ref } from 'vue'
import CorrectButton from '../corrections/CorrectButton.vue'
import FileLinks from '../parts/FileLinks.vue'
import StepDialog from './StepDialog.vue'
import type { Step } from './terms'

const props = defineProps<{ id: string; steps: Step[] }>()
defineEmits<{ changed: [] }>()
const TAGS = { done: ['done', '办结'], under_way: ['wait', '在办'], waiting: ['none', '待办'] } as const
const done = computed(() => props.steps.filter((s) => s.status === 'done').length)
const describeUnmet = (step: Step) => step.unmet.map((gate) => gate.why).join('；')

const chosen = ref<Step>()
</script>

<template>
  <section class="card">
    <h2>办理进度 <small>{{ steps.length }} 步，已完成 {{ done }} 步</small><CorrectButton :id="id" of="lift-plans" name="各步骤的材料" words="更正材料、查看记录" @corrected="$emit('changed')" /></h2>
    <ul class="checks">
      <li v-for="s in steps" :key="s.step">
        <span class="tag" :class="TAGS[s.status][0]">{{ TAGS[s.status][1] }}</span><span>{{ s.name }} <FileLinks :paths="s.file_ids.map((file) => `/api/v1/staff/lift-plans/${id}/steps/${s.step}/files/${file}`)" words="查看材料" /><small>{{ describeUnmet(s) }}</small></span>
        <span class="soft">{{ s.department }} <button class="link" :aria-label="'登记：' + s.name" @click="chosen = s">登记</button></span>
      </li>
    </ul>
    <StepDialog v-if="chosen" :id="id" :step="chosen" @close="chosen = undefined" @stored="$emit('changed')" />
  </section>
</template>

<style scoped>
.checks { columns: 2 420px; column-gap: 40px; }
.checks li { padding: 6px 0; break-inside: avoid; }
</style>
