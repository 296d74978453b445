<script setup lang="ts">
import { computed } from 'vue'
import { rateWords } from '../motions/ratios'
import BarLine from '../parts/BarLine.vue'
import BigFigure from '../parts/BigFigure.vue'
import LineIcon from '../parts/LineIcon.vue'
import { count } from '../words'
import type { Agreement } from './affairs'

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
  <section class="card" aria-label="居民同意情况">
    <h2>
      <LineIcon name="vote" />
      <span :class="{ amber: agreement.outcome !== 'passed' }">{{ agreement.headline }}</span>
      <RouterLink v-if="link" :to="link">{{ agreement.source === 'survey' ? '看问卷' : '看结果' }}</RouterLink>
    </h2>
    <template v-if="agreement.source === 'buildings'">
      <p class="headline">
        <BigFigure :value="agreement.buildings_passed ?? 0" :whole="agreement.buildings ?? 0" unit="栋通过" />
      </p>
      <BarLine :whole="agreement.buildings ?? 0" :parts="[{ value: agreement.buildings_passed ?? 0 }]" />
      <p class="hint">各栋分别表决，票数不合并。每一栋都通过才算通过。</p>
    </template>
    <template v-else-if="heads">
      <p class="headline"><BigFigure :value="heads.agree" :whole="heads.roll" unit="户同意" /></p>
      <BarLine
        :whole="heads.roll"
        :parts="[{ value: heads.agree }, { value: heads.part - heads.agree, look: 'half' }]"
      />
      <ul class="lines">
        <li>
          <span>{{ count(heads.roll) }} 户中 {{ count(heads.part) }} 户参与</span>
          <b>{{ rateWords(agreement.participating_bp) }}</b>
        </li>
        <li>
          <span>参与的 {{ count(heads.part) }} 户中同意</span>
          <b>{{ rateWords(agreement.agree_bp) }}</b>
        </li>
        <li v-if="agreement.participating_area_bp !== undefined">
          <small>
            按面积：全部面积中 {{ rateWords(agreement.participating_area_bp) }} 参与，其中
            {{ rateWords(agreement.agree_area_bp) }} 同意
          </small>
        </li>
      </ul>
    </template>
    <p v-else class="soft">不能作为居民同意的依据。</p>
  </section>
</template>
