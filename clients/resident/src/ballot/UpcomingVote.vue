<script setup lang="ts">
// A vote that is published and has not opened: what will be asked, and from when.
import { computed } from 'vue'
import Screen from '../parts/Screen.vue'
import { go } from '../platform/navigate'
import { stateOf, type Motion, type PublicMotion } from '../words/motion'
import { phrases, plain } from '../words/plain'
import AgendaList from './AgendaList.vue'
import { isAssembly } from './marks'

const props = defineProps<{ vote: Motion | PublicMotion; first?: boolean; unbound?: boolean }>()
defineEmits<{ bind: [] }>()
const state = computed(() => stateOf(props.vote))
const headline = computed(() => (isAssembly(props.vote) ? props.vote.title : props.vote.question))
const summary = computed(() => plain(props.vote.summary ?? ''))
</script>
<template>
  <Screen title="投票" :first="first" :who="vote.convener || ' '" :aloud="[headline, state.head, state.line, summary]">
    <view class="ask">{{ phrases(headline) }}</view>
    <view class="paper">
      <view class="strong">{{ state.head }}</view>
      <view class="small">{{ state.line }}</view>
    </view>
    <view v-if="summary" class="lead plain">{{ summary }}</view>
    <AgendaList v-if="isAssembly(vote)" :vote="vote" />
    <button v-if="unbound" class="more" @click="$emit('bind')">先找到您家，到时就能投 ›</button>
    <template #foot><button class="do" @click="go('text/index', { motion: vote.id })">看全文</button></template>
  </Screen>
</template>
