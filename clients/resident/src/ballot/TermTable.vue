<script setup lang="ts">
// The few facts on which a ballot is decided, with the voter's sum in large figures.
import { splitClauses } from '../words/plain'
import type { Term } from './terms'

defineProps<{ terms: Term[] }>()
defineOptions({ options: { virtualHost: true } })
</script>
<template>
  <view class="paper ballot-terms">
    <view
      v-for="term in terms"
      :key="term.name"
      :class="['term', term.value.length > 12 ? 'long' : '', term.sum ? 'with-sum' : '']"
    >
      <view class="small term-name">{{ term.name }}</view>
      <view class="term-value">
        <view :class="term.sum ? 'term-sum' : ''">
          <text v-for="(word, i) in splitClauses(term.value)" :key="i" :class="word.trim() ? 'whole' : ''">{{
            word
          }}</text>
        </view>
        <view v-if="term.note" class="small text">{{ term.note }}</view>
      </view>
    </view>
  </view>
</template>
<style>
.paper.ballot-terms {
  margin-top: 8px;
  padding: 2px 12px;
}
.term {
  display: flex;
  align-items: center;
  padding: 7px 0;
  line-height: 1.3;
}
.term + .term {
  border-top: 1px solid var(--line);
}
.term .small {
  line-height: 1.3;
}
.term-name {
  flex: none;
  width: 5.5em;
}
.term-value {
  min-width: 0;
  font-weight: 500;
}
.term-sum {
  font-size: calc(36 * var(--px));
  font-weight: 700;
  line-height: 1.2;
  word-break: keep-all;
}
/* A sum that is too wide moves below its name. */
.term.with-sum {
  flex-wrap: wrap;
}
.with-sum .term-value {
  flex: 1 1 0;
  min-width: min-content;
}
</style>
