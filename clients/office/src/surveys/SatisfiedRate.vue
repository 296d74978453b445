<script setup lang="ts">
import { computed } from 'vue'
import { count } from '../words'
import { rateOf, unitOf, type Figure, type Survey } from './survey'

// A question's rate with its base, by the survey's formula unless `other` is given.
const props = defineProps<{ survey: Survey; figure?: Figure; other?: Figure['with_fairly'] }>()
const satisfied = computed(() => props.other ?? rateOf(props.survey, props.figure))
</script>

<template>
  <span v-if="satisfied">
    <b>{{ satisfied.rate.toFixed(2) }}%</b>
    <small class="soft">{{ ` ${count(satisfied.count)}/${count(figure!.valid)} ${unitOf(survey)}` }}</small>
  </span>
  <span v-else class="soft">{{ figure?.valid ? '不计算' : '暂无' }}</span>
</template>
