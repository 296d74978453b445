<script setup lang="ts">
import { computed } from 'vue'
import { rateWords } from '../motions/ratios'
import LineIcon from '../parts/LineIcon.vue'
import { count } from '../words'
import { unitOf, type Agreement } from './affairs'

// What the estate's residents said, as the gates read it. Each share names its base.
const props = defineProps<{ agreement: Agreement }>()

const link = computed((): string => {
  const { motion_id: motionId, survey_id: surveyId } = props.agreement
  return motionId ? '/motions/' + motionId : surveyId ? '/surveys/' + surveyId : ''
})

const heads = computed(() => {
  const { roll_heads: roll, participating_heads: part, agree_heads: agree } = props.agreement
  return roll && typeof part === 'number' && typeof agree === 'number' ? { roll, part, agree } : undefined
})
</script>

<template>
  <section class="card one-line" aria-label="居民同意情况">
    <h2>
      <LineIcon name="vote" />
      <span :class="{ amber: agreement.outcome !== 'passed' }">{{ agreement.headline }}</span>
    </h2>
    <p v-if="agreement.source === 'buildings'">
      <b>{{ agreement.buildings_passed ?? 0 }}</b>/{{ agreement.buildings ?? 0 }} 栋通过。
      <span class="soft">各栋分别表决，票数不合并。每一栋都通过才算通过。</span>
    </p>
    <p v-else-if="heads">
      <b>{{ count(heads.agree) }}</b>/{{ count(heads.roll) }} {{ unitOf(agreement.matter) }}同意。
      <span class="soft">
        {{ count(heads.roll) }} 户中 {{ count(heads.part) }} 户参与（{{ rateWords(agreement.participating_bp) }}），其中
        {{ rateWords(agreement.agree_bp) }} 同意。
        <template v-if="agreement.participating_area_bp !== undefined">
          按面积：全部面积中 {{ rateWords(agreement.participating_area_bp) }} 参与，其中
          {{ rateWords(agreement.agree_area_bp) }} 同意。
        </template>
      </span>
    </p>
    <p v-else class="soft">不能作为居民同意的依据。</p>
    <RouterLink v-if="link" :to="link">{{ agreement.source === 'survey' ? '看问卷' : '看结果' }}</RouterLink>
  </section>
</template>
