<script setup lang="ts">
import { day } from '../words'

// How the question will stand on a resident's phone.
type Choice = { code: string; label: string }
defineProps<{ question: string; summary?: string; closesAt: string; items?: Choice[] | null; options?: Choice[]; seats?: number; home?: string }>()
</script>

<template>
  <figure>
    <div class="phone" aria-hidden="true">
      <div class="bar"><span>‹ 返回</span><b>投票</b></div>
      <div class="page" tabindex="-1">
        <p class="home">{{ home ?? '1栋1单元101　80.00 平方米' }}</p>
        <p class="ask">{{ question || '此处显示表决问题' }}</p>
        <p v-if="summary" class="summary">{{ summary }}</p>
        <p v-for="item in items" :key="item.code" class="choice"><i class="box" />{{ item.label }}</p>
        <p v-if="seats" class="summary">最多选 {{ seats }} 人，可以少选</p>
        <p v-for="option in options" :key="option.code" class="choice"><i :class="{ box: seats }" />{{ option.label }}</p>
        <p v-if="!options" class="choice"><i />同意</p>
        <p class="choice"><i />{{ options ? '都不同意' : '不同意' }}</p>
        <p class="choice"><i /><span>弃权<small>算参加了投票，不算同意</small></span></p>
      </div>
      <div class="foot"><p>{{ day(closesAt) }}截止，截止前可以改</p><p class="do">先选一个</p></div>
    </div>
    <figcaption class="hint">手机预览</figcaption>
  </figure>
</template>

<style scoped>
figure { margin: 0; }
figcaption { text-align: center; margin-top: 8px; }
.phone { display: flex; flex-direction: column; height: 532px; background: var(--ground); border: 6px solid #2a343d; border-radius: 26px; overflow: hidden; }
.bar { position: relative; display: grid; place-content: center; height: 31px; background: var(--surface); border-bottom: 1px solid var(--line); font-size: 13px; }
.bar span { position: absolute; left: 11px; top: 5px; }
.page { flex: 1; min-height: 0; overflow: auto; padding: 8px 13px; }
.home { color: var(--ink-2); font-size: 12px; }
.ask { font-size: 18.5px; font-weight: 600; line-height: 1.35; margin: 8px 0 12px; overflow-wrap: anywhere; white-space: pre-line; }
.summary { font-size: 12.5px; color: var(--ink-2); white-space: pre-line; }
.choice { display: flex; align-items: center; gap: 9px; min-height: 46px; margin-top: 8px; padding: 6px 12px; border: 1.3px solid #b9c2c9; border-radius: 9px; background: var(--surface); font-size: 15.5px; line-height: 1.3; }
.choice i { flex: none; width: 18px; height: 18px; border: 1.3px solid var(--ink-3); border-radius: 50%; }
.choice .box { border-radius: 4px; }
.choice small { display: block; font-size: 11.5px; color: var(--ink-2); }
.foot { padding: 8px 13px 14px; background: var(--surface); border-top: 1px solid var(--line); text-align: center; font-size: 11.5px; color: var(--ink-2); }
.do { margin-top: 6px; padding: 9px; border-radius: 9px; background: #e3e8ea; font-size: 15.5px; font-weight: 600; }
</style>
