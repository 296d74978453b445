<script setup lang="ts">
import type { Schema } from '../api/client'
import { fullDay } from '../words'
import { findAsked, FORMS, NEEDS } from './needs'

// The five steps of the policy as gates: what each still lacks stands in it.
const props = defineProps<{ steps: Schema['StaffStepBody'][]; allowed: string[] }>()
defineEmits<{ ask: [form: string] }>()
const LOOKS = { done: 'done', open: 'now', waiting: '' }

const mayFollow = (link: string): boolean => props.allowed.includes(NEEDS[FORMS[findAsked(link)] ?? 'terms'])
const lostConsent = (s: Schema['StaffStepBody']) =>
  s.status === 'done' && s.missing.some(({ code }) => ['willingness', 'scheme'].includes(code) && !s.lacked?.some((gap) => gap.code === code))

function stateWords(s: Schema['StaffStepBody']): string {
  if (s.status === 'waiting') return '待上一步完成'
  if (s.status === 'open') return '办理中'
  return (s.done_at ? fullDay(s.done_at) : '') + (s.pass_reason ? ' 县里同意先行' : ' 完成')
}
</script>

<template>
  <ol class="gates">
    <li v-for="(s, i) in steps" :key="s.step" class="gate" :class="LOOKS[s.status]">
      <header><b>{{ i + 1 }} {{ s.name }}</b>{{ stateWords(s) }}</header>
      <p v-if="s.pass_reason">“{{ s.pass_reason }}”</p>
      <p v-if="lostConsent(s)" class="late">完成时依据的结果已不再有效，请核查</p>
      <p v-else-if="s.missing.length" class="soft">{{ s.status === 'done' ? '至今还欠' : s.status === 'open' ? `还差 ${s.missing.length} 项才能完成` : '要备齐' }}</p>
      <ul>
        <li v-for="m in s.missing.filter((m) => m.code !== 'step_before')" :key="m.code">
          <span>{{ m.message }}</span>
          <template v-if="mayFollow(s.links[m.code]!) && m.code !== 'problems'">
            <button v-if="findAsked(s.links[m.code]!)" class="link" :aria-label="'填写：' + m.message" @click="$emit('ask', findAsked(s.links[m.code]!))">填写</button>
            <RouterLink v-else :to="s.links[m.code]!" :aria-label="'去办理：' + m.message">去办理</RouterLink>
          </template>
        </li>
      </ul>
    </li>
  </ol>
</template>

<style scoped>
.gates { display: grid; grid-template-columns: 1fr 1.25fr 1.25fr 1fr 1fr; gap: 4px; margin: 0 0 16px; padding: 0; list-style: none; }
.gate { background: var(--surface); border: 1px solid var(--line); border-radius: var(--radius); overflow: hidden; font-size: 13px; padding-bottom: 12px; }
header { background: #e7ebec; color: var(--ink-2); padding: 8px 14px; margin-bottom: 10px; }
header b { display: block; font-size: 15px; color: var(--ink); }
p, ul { padding: 0 14px; margin: 0; }
ul { list-style: none; margin-top: 4px; }
ul li { display: flex; justify-content: space-between; gap: 8px; padding: 4px 0; border-top: 1px solid var(--line); }
ul li:first-child { border-top: 0; }
ul a, ul button { flex: none; }
.done header { background: var(--brand-soft); color: var(--brand-deep); }
.done header b { color: var(--brand-deep); }
.now { border-color: var(--brand); }
.now header, .now header b { background: var(--brand); color: #fff; }
@media (max-width: 960px) { .gates { grid-template-columns: 1fr; } }
</style>
