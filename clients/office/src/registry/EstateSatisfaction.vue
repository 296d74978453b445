<script setup lang="ts">
import type { Schema } from '../api/client'
import BarLine from '../parts/BarLine.vue'
import BigFigure from '../parts/BigFigure.vue'
import LineIcon from '../parts/LineIcon.vue'
import { sayBase } from '../surveys/estateRate'
import { count } from '../words'

// An estate's satisfaction rate, with its base and its source.
defineProps<{ satisfaction: Schema['EstateSatisfaction'] }>()
</script>

<template>
  <section class="card" aria-label="满意度">
    <h2>
      <LineIcon name="smile" />满意度
      <RouterLink v-if="satisfaction.survey_id" :to="'/surveys/' + satisfaction.survey_id">看问卷</RouterLink>
    </h2>
    <template v-if="typeof satisfaction.satisfied_percent === 'number'">
      <p class="headline"><BigFigure label="满意率" :value="satisfaction.satisfied_percent + '%'" /></p>
      <BarLine :whole="100" :parts="[{ value: satisfaction.satisfied_percent }]" />
      <p class="hint">
        {{ count(satisfaction.homes) }} 户，收到 {{ count(satisfaction.answers) }} 份答卷。满意
        {{ sayBase(satisfaction) }}，{{ satisfaction.formula }}。
      </p>
      <p v-if="satisfaction.source_note" class="hint">{{ satisfaction.source_note }}。</p>
    </template>
    <template v-else>
      <p class="headline"><BigFigure :value="satisfaction.answers" unit="份答卷" /></p>
      <p class="hint">共 {{ count(satisfaction.homes) }} 户。没有满意率：{{ satisfaction.lack }}。</p>
    </template>
  </section>
</template>
