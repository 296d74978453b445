<script setup lang="ts">
import LineIcon from '../parts/LineIcon.vue'

// One step of a vote or survey. The opened one shows its slot; `aside` stands at the right of the heading.
// A step that is shown alone has no number.
defineProps<{ number?: number; title: string; detail: string; isDone?: boolean; isOpened?: boolean }>()
</script>

<template>
  <section class="card flat poll-step" :class="{ opened: isOpened, done: isDone && !isOpened }" :aria-label="title">
    <header>
      <em v-if="isDone && !isOpened" role="img" aria-label="已办"><LineIcon name="check" /></em>
      <em v-else-if="number">{{ number }}</em>
      <em v-else><LineIcon name="flag" /></em>
      <div class="words">
        <h2>{{ title }}</h2>
        <p class="soft">{{ detail }} <slot name="detail" /></p>
      </div>
      <div class="aside"><slot name="aside" /></div>
    </header>
    <div v-if="isOpened" class="body"><slot /></div>
    <slot name="foot" />
  </section>
</template>

<style scoped>
.poll-step {
  display: flex;
  flex-direction: column;
}
.opened {
  border-color: var(--brand);
}
header {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 6px 14px;
  padding: 14px 20px;
}
.opened header {
  background: var(--brand-soft);
}
em {
  display: grid;
  flex: none;
  place-items: center;
  width: 34px;
  height: 34px;
  border: 1px solid var(--none);
  border-radius: 50%;
  color: var(--ink-2);
  font-size: 16px;
  font-style: normal;
}
.done em {
  border-color: var(--brand);
  color: var(--brand);
}
.opened em {
  border-color: var(--brand);
  background: var(--brand);
  color: #fff;
  font-weight: 600;
}
.words {
  flex: 1 1 150px;
  min-width: 0;
}
.opened .words h2 {
  font-size: 21px;
  line-height: 1.35;
}
.words h2 + p {
  margin-top: 0;
}
.many > .poll-step:not(.opened) header {
  min-height: 50px;
  padding: 6px 20px 6px 23px;
}
.many > .poll-step:not(.opened) em {
  width: 28px;
  height: 28px;
  margin-right: 3px;
  font-size: 14px;
}
.many > .poll-step:not(.opened) .words {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  column-gap: 12px;
}
.many > .poll-step:not(.opened) h2 {
  min-width: 88px;
}
.many > .poll-step:not(.opened) p {
  flex: 1 1 100px;
}
.many > .opened header {
  padding: 10px 20px;
}
.many > .poll-step.done:not(.opened) header {
  min-height: 40px;
}
.many > .opened .body {
  gap: 10px;
  padding: 12px 20px 10px;
}
.wide > .opened {
  flex: 1;
}
.wide > .opened .body {
  padding: 8px 10px 8px 20px;
}
.aside {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 4px 18px;
}
.body {
  display: flex;
  flex: 1;
  flex-direction: column;
  gap: 12px;
  padding: 18px 20px 14px;
}
</style>
