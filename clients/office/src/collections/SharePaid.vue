<script setup lang="ts">
import { describeReceived } from '../funds/takings'
import { shortYuan } from '../funds/till'
import BarLine from '../parts/BarLine.vue'
import { count, yuan } from '../words'
import { percent, type Collection } from './collection'

// The share paid against its target, by yuan and by homes.
defineProps<{ collection: Collection }>()
</script>

<template>
  <p v-if="collection.status === 'draft'">
    发布后 {{ count(collection.homes_asked) }} 户应出 {{ yuan(collection.asked_fen) }} 元
  </p>
  <div v-else>
    <BarLine
      class="share-bar"
      :whole="collection.asked_fen"
      :parts="[{ value: collection.counted_fen }]"
      :line="(collection.target_bp ?? 0) / 100"
    />
    <p class="share-figures">
      <b>出资率 {{ percent(collection.share_bp) }}</b>
      <span v-if="collection.target_bp" class="tag" :class="collection.target_met ? 'done' : 'wait'">
        {{ collection.target_met ? '已达到' : '未达到' }}目标 {{ percent(collection.target_bp) }}
      </span>
      <span>应收 {{ shortYuan(collection.asked_fen) }} 元，{{ describeReceived(collection) }}</span>
      <span>交齐 {{ count(collection.homes_paid) }} / {{ count(collection.homes_asked) }} 户</span>
      <span v-if="collection.refund_claim_fen" class="late">待退 {{ yuan(collection.refund_claim_fen) }} 元</span>
    </p>
  </div>
</template>

<style scoped>
.share-bar {
  margin: 8px 0;
}
.share-figures {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 4px 16px;
}
</style>
