<script setup lang="ts">
// A vote that is published and has not opened: what will be asked, and from when.
import { computed } from 'vue'
import Screen from '../parts/Screen.vue'
import { go, goHome } from '../platform/navigate'
import { withPlace } from '../words/homes'
import { stateOf, type Motion, type PublicMotion } from '../words/motion'
import { phrases } from '../words/plain'
import AgendaList from './AgendaList.vue'
import { voteHasMore } from './fulltext'
import LiftCost from './LiftCost.vue'
import LiftObjection from './LiftObjection.vue'
import { sayLifts } from './lifts'
import { isAssembly } from './marks'
import SchemeTerms from './SchemeTerms.vue'
import { sayAbout } from '../../../shared/poll'

const props = defineProps<{ vote: Motion | PublicMotion; first?: boolean; unbound?: boolean }>()
defineEmits<{ bind: [] }>()
const state = computed(() => stateOf(props.vote))
const headline = computed(() =>
  withPlace(props.vote.scope.label, isAssembly(props.vote) ? props.vote.title : props.vote.question),
)
const summary = computed(() => sayAbout(props.vote))
const ballot = computed(() => ('my_ballots' in props.vote ? props.vote.my_ballots[0] : undefined))
</script>
<template>
  <Screen
    title="投票"
    :first="first"
    :who="vote.convener || ' '"
    :aloud="[headline, state.head, state.line, summary, sayLifts(ballot?.lift_plans)]"
  >
    <view class="ask phrased">{{ phrases(headline) }}</view>
    <view class="paper">
      <view class="strong">{{ state.head }}</view>
      <view class="small">{{ state.line }}</view>
    </view>
    <SchemeTerms v-if="'my_ballots' in vote && vote.scheme_terms" :vote="vote" />
    <view v-else-if="summary" class="lead plain text">{{ summary }}</view>
    <AgendaList v-if="isAssembly(vote)" :vote="vote" />
    <template v-if="ballot">
      <LiftCost v-for="(lift, i) in ballot.lift_plans" :key="i" :lift="lift" />
      <LiftObjection :ballot="ballot" />
    </template>
    <button v-if="unbound" class="more" @click="$emit('bind')">先找到您家，到时就能投 ›</button>
    <template #foot>
      <button v-if="voteHasMore(vote)" class="do" @click="go('text/index', { motion: vote.id })">看全文</button>
      <button v-else class="do" @click="goHome">知道了</button>
    </template>
  </Screen>
</template>
