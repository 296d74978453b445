<script setup lang="ts">
import BarLine from '../parts/BarLine.vue'
import BigFigure from '../parts/BigFigure.vue'
import LineIcon from '../parts/LineIcon.vue'
import { count } from '../words'
import type { Page } from './affairs'

// This estate's answers to the satisfaction survey, and their rate.
defineProps<{ satisfaction: NonNullable<Page['way']['satisfaction']> }>()
</script>

<template>
  <section class="card" aria-label="满意度">
    <h2><LineIcon name="smile" />满意度 <RouterLink :to="'/surveys/' + satisfaction.survey_id">看问卷</RouterLink></h2>
    <template v-if="typeof satisfaction.satisfied_percent === 'number'">
      <p class="headline"><BigFigure label="满意率" :value="satisfaction.satisfied_percent + '%'" /></p>
      <BarLine :whole="100" :parts="[{ value: satisfaction.satisfied_percent }]" />
      <p class="hint">
        {{ count(satisfaction.homes) }} 户，收到 {{ count(satisfaction.answers) }} 份答卷。满意率按答卷计算。
      </p>
    </template>
    <template v-else>
      <p class="headline"><BigFigure :value="satisfaction.answers" unit="份答卷" /></p>
      <p class="hint">共 {{ count(satisfaction.homes) }} 户。满意率因匿名保护或选项的等级有矛盾而不显示。</p>
    </template>
  </section>
</template>
