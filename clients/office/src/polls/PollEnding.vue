<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../api/action'
import { api, want, type Schema } from '../api/client'
import SealDialog from '../motions/SealDialog.vue'
import type { Tally } from '../motions/tally'
import ActionNote from '../parts/ActionNote.vue'
import DateField from '../parts/DateField.vue'
import LineIcon from '../parts/LineIcon.vue'
import { count } from '../words'
import OwnTotals from './OwnTotals.vue'
import { EXTENSION_REASON, IN_WORKING_DAYS, proposeClose, type Motion } from './poll'

// A closed poll is extended while it lacks its quorum, or gets its result.
const props = defineProps<{ motion: Motion; tally: Tally; totals?: Schema['OwnTotals']; hasWarnings: boolean }>()
const emit = defineEmits<{ extended: []; changed: [] }>()
const params = { path: { id: props.motion.id }, query: IN_WORKING_DAYS }
const until = ref(proposeClose(props.motion))
const reason = ref(EXTENSION_REASON)
const isAsking = ref(false)
const mayExtend = computed(() => props.motion.allowed.includes('extend'))
const hasUnlogged = computed(() => !!props.motion.waiting?.papers_unlogged) // their line comes first
const answered = computed(() => props.tally.participating.heads)

const extend = useAction(async () => {
  const body = { closes_at: until.value, reason: reason.value.trim() }
  await want(api.POST('/api/v1/staff/motions/{id}/extend', { params, body }))
  emit('extended')
})
</script>

<template>
  <OwnTotals :totals="totals" />
  <div class="either" :class="{ both: mayExtend }">
    <form v-if="mayExtend" @submit.prevent="extend.run">
      <h3>再等几天</h3>
      <p class="soft">
        已参与的 {{ count(answered) }} 户仍然有效，<br />其余 {{ count(tally.roll.heads - answered) }} 户可以接着答。
      </p>
      <DateField v-model="until" time required label="延长到" />
      <label>原因（向居民公布）<input v-model="reason" required maxlength="200" /></label>
      <ActionNote :refused="extend.refused.value" />
      <button class="deed" :class="{ go: !motion.waiting_answers && !hasUnlogged }" :disabled="extend.busy.value">
        <LineIcon name="calendar-plus" /> 延长
      </button>
    </form>
    <div>
      <template v-if="mayExtend">
        <h3>不再等了</h3>
        <p class="soft">出结果后不能再延长，要再问只能重新征询。</p>
        <p v-if="!hasWarnings" class="outcome">
          <small>结果将是</small><b>未通过</b> 参与不足 {{ tally.rule.quorum.join('/') }}
        </p>
      </template>
      <p v-else-if="!motion.waiting_answers" class="soft">征询表都录完了，就可以出结果。出结果后不能再录入。</p>
      <template v-if="motion.waiting_answers">
        <p>还有 {{ count(motion.waiting_answers) }} 份手机作答没有计入，核对完才能出结果。</p>
        <RouterLink class="button go deed" :to="'/waiting-answers?motion=' + motion.id">核对手机作答</RouterLink>
      </template>
      <button v-else class="deed" :class="{ go: !mayExtend && !hasUnlogged }" @click="isAsking = true">
        <LineIcon name="flag" /> 出结果
      </button>
    </div>
    <SealDialog
      v-if="isAsking"
      :motion="motion"
      @close="isAsking = false"
      @sealed="emit('changed')"
      @refused="emit('changed')"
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
