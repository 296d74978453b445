<script setup lang="ts">
import { computed, ref } from 'vue'
import type { Schema } from '../api/client'
import SealDialog from '../motions/SealDialog.vue'
import type { Tally } from '../motions/tally'
import LineIcon from '../parts/LineIcon.vue'
import OwnTotals from './OwnTotals.vue'
import { paperOf, type Motion } from '../polls/poll'
import PollExtension from '../polls/PollExtension.vue'

// A closed vote without open matters gets its result. A poll may be extended instead while it lacks its quorum.
const props = defineProps<{ motion: Motion; tally: Tally; totals?: Schema['OwnTotals']; hasWarnings: boolean }>()
const emit = defineEmits<{ extended: []; changed: [] }>()
const isAsking = ref(false)
const mayExtend = computed(() => props.motion.allowed.includes('extend'))
</script>

<template>
  <OwnTotals :totals="totals" />
  <div class="either" :class="{ both: mayExtend }">
    <PollExtension v-if="mayExtend" :motion="motion" :tally="tally" @extended="emit('extended')" />
    <div>
      <template v-if="mayExtend">
        <h3>不再等了</h3>
        <p class="soft">出结果后不能再延长，要再问只能重新征询。</p>
        <p v-if="!hasWarnings" class="outcome">
          <small>结果将是</small><b>未通过</b> 参与不足 {{ tally.rule.quorum.join('/') }}
        </p>
      </template>
      <p v-else class="soft">{{ paperOf(motion) }}都录完了，就可以出结果。出结果后不能再录入。</p>
      <button class="deed" :class="{ go: !mayExtend }" @click="isAsking = true"><LineIcon name="flag" /> 出结果</button>
    </div>
    <SealDialog
      v-if="isAsking"
      :motion="motion"
      @close="isAsking = false"
      @sealed="emit('changed')"
      @changed="emit('changed')"
    />
  </div>
</template>

<style scoped>
.either {
  display: flex;
  flex-wrap: wrap;
  gap: 16px;
}
.both {
  flex: 1;
}
.either > form,
.either > div {
  display: flex;
  flex-direction: column;
  gap: 8px;
}
.both > form,
.both > div {
  flex: 1 1 220px;
  padding: 14px 18px 18px;
  border: 1px solid var(--line);
  border-radius: 8px;
}
h3 {
  font-size: 19px;
}
.outcome,
.outcome small {
  display: block;
  color: var(--ink-2);
  font-size: 14px;
}
.outcome b {
  margin-right: 6px;
  color: var(--ink);
  font-size: 24px;
}
.deed {
  margin-top: auto;
  padding: 9px 14px;
  font-size: 15px;
  text-align: center;
}
</style>
