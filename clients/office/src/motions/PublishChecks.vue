<script setup lang="ts">
import { computed, ref } from 'vue'
import ReachSummary from '../reach/ReachSummary.vue'
import RollQuestions from '../registry/RollQuestions.vue'
import { describeUnverifiable } from '../registry/unverifiable'
import { homeArea, count, fullDay } from '../words'
import AreaSource from './AreaSource.vue'
import type { Preflight } from './draft'

const props = defineProps<{ estate: string; back: string; preflight?: Preflight; lawfulStart: string; byOwner: boolean; recheck: () => Promise<void> }>()
defineEmits<{ postpone: [] }>()

const asksSource = ref(false)
const missingHomes = computed(() => `/homes?estate=${props.estate}&incomplete=any&back=${props.back}`)
const allHomes = computed(() => `/homes?estate=${props.estate}&back=${props.back}`)
</script>

<template>
  <section v-if="preflight?.questions.length" class="card" aria-label="名册确认">
    <h2>名册确认<small>确认这 {{ count(preflight.questions.length) }} 项后才能发布</small></h2>
    <RollQuestions :estate="estate" :questions="preflight.questions" :recheck="recheck" />
  </section>
  <section class="card">
    <h2>发布前核对</h2>
    <p v-if="!preflight" class="hint">填好范围和内容，点“保存草稿”或“发布”，此处列出待办事项。</p>
    <ul v-else class="checks">
      <li v-for="m in preflight.missing" :key="m.message">
        <span class="tag late">必办</span><span>{{ m.message }}</span>
        <RouterLink v-if="m.code === 'area_unknown'" :to="missingHomes">去补</RouterLink>
        <RouterLink v-else-if="m.code === 'roll_empty'" to="/estates/import">导入名册</RouterLink>
      </li>
      <li v-for="plan in preflight.stale_shares?.plans" :key="plan.plan_id">
        <span class="tag late">待定</span>
        <span>“{{ plan.title }}”编制以后名册有更正。请修改方案，或在发布时选“仍按原方案”<small v-for="home in plan.homes" :key="home.property_id">{{ home.label }} {{ home.message }}</small></span>
        <RouterLink v-if="!plan.outdated" class="below" :to="'/lifts/plans/' + plan.plan_id">修改方案</RouterLink>
      </li>
      <li v-for="w in preflight.warnings" :key="w.message">
        <span class="tag wait">提醒</span><span>{{ w.message }}</span>
        <button v-if="w.code === 'notice_short'" class="link below" @click="$emit('postpone')">改到{{ fullDay(lawfulStart) }}</button>
        <button v-else-if="w.code === 'area_source_missing' && preflight.without_area_source" class="link below" @click="asksSource = true">注明面积来源</button>
        <RouterLink v-else-if="w.code.startsWith('remark_')" :to="allHomes + '&only=note_hints'">去核实</RouterLink>
        <RouterLink v-else-if="w.code === 'roll_incomplete'" :to="missingHomes">查看</RouterLink>
      </li>
      <li v-if="preflight.unverifiable_homes">
        <span class="tag wait">提醒</span><span>{{ describeUnverifiable(preflight.unverifiable_homes) }}</span>
        <RouterLink class="below" :to="allHomes">补名册</RouterLink>
      </li>
      <li>
        <span class="tag done">正常</span>
        <span>业主名册 {{ count(preflight.roll.heads) }} 户<small>{{ homeArea(preflight.roll.area_m2) }}，发布时固定</small><small v-if="byOwner">同一业主的多套房屋计为一户</small></span>
        <RouterLink :to="allHomes">查看名册</RouterLink>
      </li>
    </ul>
    <p v-if="preflight && byOwner" class="hint">同一业主、公共用房等的确认，可以到<RouterLink class="in-text" :to="`/estates/${estate}/roll`">名册确认</RouterLink>查看、更改。</p>
    <p class="hint">发布后不能修改内容和名册，只能延长截止时间或取消。</p>
  </section>
  <AreaSource v-if="asksSource" :estate="estate" :homes="preflight?.without_area_source ?? []" :recheck="recheck" @close="asksSource = false" />
  <ReachSummary v-if="preflight?.roll.heads" :id="back" :reach="preflight.reach" />
</template>

<style scoped>
.in-text { text-decoration: underline; }
.below { grid-column: 2; justify-self: start; }
</style>
