<script setup lang="ts">
import { computed } from 'vue'
import { listBeside } from '../funds/takings'
import { shortYuan } from '../funds/till'
import BarLine from '../parts/BarLine.vue'
import BigFigure from '../parts/BigFigure.vue'
import LineIcon from '../parts/LineIcon.vue'
import { count } from '../words'
import { percent, type Detail, type Home } from './collection'

// The share paid on a collection's own page.
const props = defineProps<{ collection: Detail; homes: Home[] }>()
const arriving = computed((): number => props.homes.reduce((fen, home) => fen + home.arriving_fen, 0))
</script>

<template>
  <section class="card share-card" aria-label="出资率">
    <h2>
      <LineIcon name="wallet" />出资率
      <span v-if="collection.target_bp" class="tag" :class="collection.target_met ? 'done' : 'wait'">
        {{ collection.target_met ? '已达到' : '未达到' }}目标 {{ percent(collection.target_bp) }}
      </span>
      <RouterLink :to="{ query: { do: 'entries' } }" replace>看收支</RouterLink>
    </h2>
    <div class="across figure">
      <BigFigure :value="String(collection.share_bp / 100)" unit="%" size="large" />
      <p class="n">
        <b>{{ count(collection.homes_paid) }}/{{ count(collection.homes_asked) }} 户交齐</b>
        <small v-if="collection.exemptions.length" class="soft">另有 {{ collection.exemptions.length }} 户免交</small>
      </p>
    </div>
    <BarLine
      size="thick"
      :whole="collection.asked_fen"
      :parts="[{ value: collection.counted_fen }]"
      :line="(collection.target_bp ?? 0) / 100"
    />
    <p class="across soft sums">
      <span>
        已收 <b>{{ shortYuan(collection.received_fen) }}</b> / {{ shortYuan(collection.asked_fen) }} 元
      </span>
      <span v-for="words in listBeside(collection)" :key="words">{{ words }}</span>
      <span v-if="arriving">{{ shortYuan(arriving) }} 元待复核，未计入</span>
      <span v-if="!collection.ended_at && collection.left_fen !== collection.received_fen">
        可用 {{ shortYuan(collection.left_fen) }} 元
      </span>
      <span v-if="collection.refund_claim_fen" class="late">待退 {{ shortYuan(collection.refund_claim_fen) }} 元</span>
    </p>
  </section>
</template>

<style scoped>
.share-card {
  padding: 14px 20px;
}
.across {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  justify-content: space-between;
  gap: 0 12px;
}
.share-card .figure {
  margin: 0 0 8px;
}
small {
  display: block;
  font-size: 13px;
}
.sums {
  margin-top: 10px;
}
.sums b {
  color: var(--ink);
}
</style>
