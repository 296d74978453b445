<script setup lang="ts">
import { computed } from 'vue'
import ChoiceBar from '../parts/ChoiceBar.vue'
import { CODES } from '../words'
import type { Draft } from './draft'

// How a poll, a vote or an assembly is handed in, counted and shown.
type Counting = Pick<Draft, 'ballot_box' | 'paper_check' | 'live_tally' | 'door_list' | 'include_uses'>
type Use = NonNullable<Draft['include_uses']>[number]
const props = defineProps<{ isPoll?: boolean; boxError?: string }>()
const draft = defineModel<Counting>({ required: true })

const CHECKS = CODES.paper_check as Record<'double' | 'single', string>
const SHOWN = CODES.live_tally as Record<'participation' | 'full', string>
const paper = computed(() => (props.isPoll ? '征询表' : '纸质票'))
const shown = computed(() => (props.isPoll ? '征询期间公布' : '投票期间公布'))

// A roll leaves these out unless they are ticked. A draft from another program may name further uses.
const uses = computed({
  get: () => draft.value.include_uses ?? [],
  set: (ticked) => (draft.value.include_uses = ticked),
})
const stored = uses.value
const offered = computed(() => {
  const leftOut: Use[] = props.isPoll ? ['parking', 'storage', 'commercial', 'office'] : ['parking', 'storage']
  return new Set([...leftOut, ...stored])
})
</script>

<template>
  <label class="w">
    {{ isPoll ? '交表地点' : '票箱地点' }}
    <input
      v-model="draft.ballot_box"
      maxlength="200"
      :placeholder="isPoll ? '默认为社区办公室' : '默认为召集人办公室'"
    />
    <span v-if="boxError" class="late">{{ boxError }}</span>
  </label>
  <div>
    <p class="label">{{ paper }}</p>
    <ChoiceBar v-model="draft.paper_check!" :choices="CHECKS" :label="paper" />
  </div>
  <div>
    <p class="label">{{ shown }}</p>
    <ChoiceBar v-model="draft.live_tally!" :choices="SHOWN" :label="shown" />
  </div>
  <p v-if="draft.live_tally === 'full'" class="told w" role="status">
    投票期间公布全部票数，别人对比前后的面积，就能推算出刚投票的那一户选了什么。没有议事规则要求的，请选“谁已参与”。
  </p>
  <div class="w ticks">
    <label v-for="use in offered" :key="use">
      <input v-model="uses" type="checkbox" :value="use" /> {{ CODES.use[use] }}也计入名册
    </label>
    <label class="w">
      <input v-model="draft.door_list" type="checkbox" /> 结果附参与情况表（各门牌是否交票，不含姓名和选择）
    </label>
  </div>
  <p v-if="!draft.door_list" class="told w">
    不附此表，业主难以发现他人冒名交票。结果公告将写明未公布，发布后不能再改。
  </p>
</template>

<style scoped>
.label {
  font-size: 13px;
  color: var(--ink-2);
}
</style>
