<script setup lang="ts">
// How far one's lift is: what is done, what runs now, what comes next, and whether the home has to act.
import { computed, ref } from 'vue'
import { call } from '../../api/call'
import CallRow from '../../parts/CallRow.vue'
import ListRow from '../../parts/ListRow.vue'
import Opening from '../../parts/Opening.vue'
import Screen from '../../parts/Screen.vue'
import { go, goBack, replaceBy } from '../../platform/navigate'
import { onPageLoad } from '../../platform/params'
import { usePledges, useShare } from '../../use/lift'
import { useQuery } from '../../use/query'
import { yuan } from '../../words/amounts'
import { currentSteps, findDuty, sayHeadline, sayStep, whyNothingToPay } from '../../words/liftsteps'
import { headOfPledge, pledgeFor } from '../../words/pledge'
import { sayStale } from '../../words/stale'

const { id, params, mine, failed: shareFailed, show: showShare, readParams } = useShare()
const { data, at, failed, show } = useQuery(
  () => 'steps.' + id.value,
  () => call('get', '/api/v1/lift-plans/{id}/steps', { path: { id: id.value } }),
)
const pledges = usePledges()
const showsAll = ref(false)
const steps = computed(() => data.value?.items ?? [])
const done = computed(() => steps.value.filter((s) => s.status === 'done'))
const current = computed(() => (mine.value?.ended ? [] : currentSteps(steps.value)))
const next = computed(() => {
  const last = steps.value.indexOf(current.value[current.value.length - 1])
  return last < 0 ? undefined : steps.value.slice(last + 1).find((s) => s.status === 'waiting')
})
const pledge = computed(() => pledgeFor(pledges.all.value, id.value, mine.value?.property_id))
const duty = computed(() => mine.value && findDuty(steps.value, mine.value, pledge.value))
const advice = computed(() => duty.value?.line ?? (pledges.data.value ? '您家现在不用做什么。' : ''))
const open = () => Promise.all([show(), showShare(), pledges.show()])

onPageLoad((page) => {
  readParams(page)
  open()
})
</script>
<template>
  <Screen
    v-if="data && mine"
    title="加装电梯"
    :who="`${mine.label}，办完${done.length}步，共${steps.length}步`"
    :aloud="[sayHeadline(steps, mine), advice]"
    :strip="sayStale(failed ?? shareFailed, at)"
  >
    <view class="way">
      <view v-for="step in steps" :key="step.step" :class="['mark', step.status === 'done' ? 'on' : '']" />
    </view>
    <view class="ask">{{ sayHeadline(steps, mine) }}</view>
    <view class="lead plain">{{ advice }}</view>
    <view v-if="showsAll" class="paper list">
      <ListRow
        v-for="(step, i) in steps"
        :key="step.step"
        :head="`${i + 1}. ${step.name}`"
        :line="sayStep(step)"
        still
      />
    </view>
    <view v-else class="paper list">
      <ListRow v-if="done.length" :head="`办完了：${done.length}步`" :line="done.map((s) => s.name).join('、')" still />
      <ListRow
        v-for="step in current"
        :key="step.step"
        :head="`现在：${step.name}`"
        :line="[sayStep(step), ...step.unmet.map((gate) => gate.why)].join('。')"
        still
      />
      <ListRow v-if="next" :head="`下一步：${next.name}`" :line="next.department" still />
      <ListRow :head="`看全部${steps.length}步`" line="哪天办的，谁办的" @open="showsAll = true" />
    </view>
    <view class="paper list">
      <ListRow
        :head="whyNothingToPay(mine) || `您家出${yuan(mine.share_fen)}`"
        line="看怎么算的"
        @open="go('lift/share', params)"
      />
      <ListRow
        v-if="pledge"
        :head="headOfPledge(pledge, !!mine.agreement?.accept)"
        line="交钱、证明"
        @open="go('lift/pay', params)"
      />
      <ListRow v-if="mine.consent" head="占用您家的地方" line="看您的回话" @open="go('lift/consent', params)" />
      <ListRow head="电梯的钱" line="从哪里来，花到哪里去" @open="go('lift/funds', params)" />
      <ListRow
        v-for="other in mine.other_homes"
        :key="other.id"
        :head="`换成${other.label}`"
        @open="replaceBy('lift/steps', { id, home: other.id })"
      />
      <CallRow v-if="mine.telephone" name="想问一问，找社区" :number="mine.telephone" />
    </view>
    <template #foot>
      <button v-if="duty" class="do" @click="go(duty.page, params)">{{ duty.button }}</button>
      <button v-else class="do" @click="goBack">知道了</button>
    </template>
  </Screen>
  <Opening v-else title="加装电梯" :failed="failed ?? shareFailed" @again="open" />
</template>
