<script setup lang="ts">
import type { Tally } from '../motions/tally'
import BigFigure from '../parts/BigFigure.vue'
import { area, count } from '../words'

// How many homes count so far, and what the quorum still lacks. An owners' vote needs the area too.
defineProps<{ tally: Tally; countsArea?: boolean }>()
</script>

<template>
  <p class="seal-turnout soft">
    <BigFigure size="small" label="已计入" :value="tally.participating.heads" :whole="tally.roll.heads" unit="户，" />
    <span v-if="tally.shortfall?.quorum_heads" class="amber">还差 {{ count(tally.shortfall.quorum_heads) }} 户</span>
    <span v-else>已达到</span>
    <template v-if="countsArea">
      <br />面积 {{ area(tally.participating.area_m2) }}/{{ area(tally.roll.area_m2) }} ㎡，<span
        v-if="tally.shortfall?.quorum_area_m2"
        class="amber"
        >还差 {{ area(tally.shortfall.quorum_area_m2) }} ㎡</span
      ><span v-else>已达到</span>
    </template>
  </p>
</template>
