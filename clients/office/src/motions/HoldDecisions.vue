<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../api/action'
import { api, want } from '../api/client'
import KeptNote from '../drafts/KeptNote.vue'
import { useKept } from '../drafts/useKept'
import ActionNote from '../parts/ActionNote.vue'
import DateField from '../parts/DateField.vue'
import { nounOf } from '../polls/poll'
import { isSealWaiting } from '../seal/matters'
import SealDialog from './SealDialog.vue'
import { daysAhead } from './draft'
import { fullInstant, hasPassed, type Motion } from './hold'
import { describeMissedQuorum, type Tally } from './tally'

// The three ways to end a hold. There is no form, so that Enter decides nothing.
const props = defineProps<{ motion: Motion; tally: Tally; voided: number }>()
const emit = defineEmits<{ decided: []; changed: [] }>()
const noun = nounOf(props.motion)
const params = { path: { id: props.motion.id } }

const until = ref(daysAhead(5, '18:00', hasPassed(props.motion.closes_at) ? new Date() : props.motion.closes_at))
const reasons = ref({ extend: '', seal: '', resume: '' })
const kept = useKept(`hold ${props.motion.id} ${props.motion.hold?.from}`, { until, reasons })
kept.open()
const sealing = ref(false)

const shortOf = computed(() => describeMissedQuorum(props.tally))

const extend = useAction(async () => {
  const body = { closes_at: until.value, reason: reasons.value.extend.trim() }
  await want(api.POST('/api/v1/staff/motions/{id}/extend', { params, body }))
  emit('decided')
})
const resume = useAction(async () => {
  await want(api.POST('/api/v1/staff/motions/{id}/resume', { params, body: { reason: reasons.value.resume.trim() } }))
  emit('decided')
})
</script>

<template>
  <KeptNote :kept="kept" />
  <div class="cols decisions">
    <section v-if="!hasPassed(motion.count_until)" class="card">
      <h2>按原定时间继续</h2>
      <p>截止时间不变，计票到 {{ fullInstant(motion.count_until) }}，都办完的自动出结果。系统通知全体业主。</p>
      <label class="reason">
        继续理由（必填，向业主公布）
        <textarea v-model="reasons.resume" rows="2" maxlength="500" placeholder="请说明不需要延长的依据" />
      </label>
      <ActionNote :refused="resume.refused.value" />
      <p class="ends">
        <button :disabled="resume.busy.value || !reasons.resume.trim()" @click="resume.run">按原定时间继续</button>
      </p>
    </section>
    <section class="card">
      <h2>延长{{ noun }}</h2>
      <p>现有 {{ tally.participating.heads }} 户的投票继续有效，系统通知全体业主核对并补投。</p>
      <DateField v-model="until" time class="until" label="新的截止时间" />
      <p class="hint">计票期按工作日顺延</p>
      <label class="reason">
        延长理由（必填，向业主公布）
        <textarea v-model="reasons.extend" rows="2" maxlength="500" placeholder="请说明延长的原因" />
      </label>
      <ActionNote :refused="extend.refused.value" />
      <p class="ends">
        <button class="go" :disabled="extend.busy.value || !reasons.extend.trim()" @click="extend.run">
          延长{{ noun }}
        </button>
      </p>
    </section>
    <section v-if="isSealWaiting(motion)" class="card">
      <h2>按现有票数出结果</h2>
      <p>先办完“还不能出结果”里的事，才能出结果。</p>
    </section>
    <section v-else-if="motion.allowed.includes('close')" class="card">
      <h2>按现有票数出结果</h2>
      <p>仅按现有 {{ tally.participating.heads }} 户的投票计票，缺失的投票不再补录。</p>
      <p v-if="shortOf" class="late consequence">{{ shortOf }}</p>
      <p v-if="voided" class="late consequence">作废的票足以改变结论的，结果为待定。</p>
      <p class="hint">出结果后不可撤销，也不能再延长。</p>
      <label class="reason">
        出结果理由（必填，向业主公布）
        <textarea v-model="reasons.seal" rows="2" maxlength="500" :placeholder="`请说明不延长${noun}的依据`" />
      </label>
      <p class="ends">
        <button class="bad" :disabled="!reasons.seal.trim()" @click="sealing = true">按现有票数出结果</button>
      </p>
    </section>
  </div>
  <SealDialog
    v-if="sealing"
    :motion="motion"
    :reason="reasons.seal.trim()"
    @close="sealing = false"
    @sealed="emit('decided')"
    @changed="emit('changed')"
  />
</template>

<style scoped>
.decisions {
  grid-template-columns: repeat(auto-fit, minmax(300px, 1fr));
  align-items: stretch;
}
.card {
  display: flex;
  flex-direction: column;
}
.until,
.consequence {
  margin-top: 10px;
}
.hint {
  margin: 4px 0 10px;
}
.reason {
  margin-top: auto;
}
.ends {
  justify-content: flex-end;
  margin-top: 12px;
}
</style>
