<script setup lang="ts">
import { computed, ref } from 'vue'
import CancelDialog from '../motions/CancelDialog.vue'
import { hasPassed } from '../motions/hold'
import type { Tally } from '../motions/tally'
import { nounOf, type Motion } from '../polls/poll'
import { fullDayAndTime } from '../words'
import { needsColleague } from './matters'
import MatterTile from './MatterTile.vue'
import PaperStatements from './PaperStatements.vue'
import SealTurnout from './SealTurnout.vue'

// 还不能出结果: what the seal of a closed poll, owners' vote or assembly waits for. The slot is for a further tile.
const props = defineProps<{ motion: Motion; tally: Tally; number?: number }>()
defineEmits<{ changed: [] }>()
const isCancelling = ref(false)
const first = computed(() => props.motion.open_matters?.find((matter) => !needsColleague(matter)))

const term = computed((): string => {
  const { hold, postponed_from: postponedFrom, count_until: countUntil } = props.motion
  const due = postponedFrom ?? countUntil
  const when = hasPassed(due) ? `从${fullDayAndTime(due)} 起，结果一直在等。` : `请在${fullDayAndTime(due)} 前办完。`
  const awaitsStreet = hold && hold.reason !== 'denial_open'
  return when + (awaitsStreet ? '办完以后，还须街道处理暂缓。' : '办完就可以出结果。')
})
</script>

<template>
  <section class="card flat not-ready" aria-label="还不能出结果">
    <header>
      <em>{{ number }}</em>
      <div class="words">
        <h2>还不能出结果</h2>
        <p class="soft">下面的事还没办完，可能改变结果。</p>
      </div>
      <SealTurnout :tally="tally" />
    </header>
    <div class="tiles">
      <MatterTile
        v-for="(matter, i) in motion.open_matters"
        :key="matter.code + i"
        :motion="motion"
        :matter="matter"
        :is-first="matter === first"
        @changed="$emit('changed')"
      />
      <slot />
    </div>
    <PaperStatements class="stated" :motion="motion" @changed="$emit('changed')" />
    <footer>
      <span class="soft term">{{ term }}</span>
      <RouterLink :to="`/motions/${motion.id}?tab=receipts`">张数登记错了</RouterLink>
      <button v-if="motion.allowed.includes('cancel')" class="link quiet" @click="isCancelling = true">
        办不完，取消{{ nounOf(motion) }}
      </button>
    </footer>
    <CancelDialog v-if="isCancelling" :motion="motion" @close="isCancelling = false" @cancelled="$emit('changed')" />
  </section>
</template>

<style scoped>
.not-ready {
  display: flex;
  flex-direction: column;
  border-color: #ecd5a6;
}
header,
footer {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 6px 14px;
  padding: 10px 20px;
}
header {
  background: var(--wait-soft);
}
em {
  display: grid;
  flex: none;
  place-items: center;
  width: 34px;
  height: 34px;
  border-radius: 50%;
  background: var(--wait);
  color: #fff;
  font-size: 16px;
  font-style: normal;
  font-weight: 600;
}
.words,
.term {
  flex: 1 1 220px;
}
.words h2 {
  font-size: 21px;
  line-height: 1.35;
}
.words h2 + p {
  margin-top: 0;
}
.tiles {
  display: flex;
  flex: 1;
  flex-wrap: wrap;
  gap: 16px;
  padding: 18px 20px;
}
.tiles > :deep(*) {
  display: flex;
  flex: 1 1 240px;
  flex-direction: column;
  gap: 4px;
  padding: 18px;
  border: 1px solid var(--line);
  border-radius: 8px;
}
.stated {
  padding: 0 20px 16px;
}
footer {
  gap: 6px 20px;
  border-top: 1px solid var(--line);
}
.quiet {
  color: var(--ink-2);
}
</style>
