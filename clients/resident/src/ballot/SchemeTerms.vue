<script setup lang="ts">
// What a scheme changes, what a home pays, what it costs and when, in place of the summary that says the same.
import type { Motion } from '../words/motion'
import { splitClauses } from '../words/plain'

defineProps<{ vote: Motion }>()
</script>
<template>
  <view>
    <view class="paper scheme-terms">
      <view v-for="term in vote.scheme_terms" :key="term.name" :class="['term', term.value.length > 12 ? 'long' : '']">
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
    <view v-if="vote.replaces_text" class="lead plain">{{ vote.replaces_text }}</view>
  </view>
</template>
<style>
.paper.scheme-terms {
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
}
</style>
