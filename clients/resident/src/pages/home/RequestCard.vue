<script setup lang="ts">
// The home screen's top card for a request. What runs at her home comes first; only a missing step is urged.
import { computed } from 'vue'
import { go } from '../../platform/navigate'
import type { Binding } from '../../use/request'
import { sayConcern, sayRequest, type Concern } from '../../words/request'

const props = defineProps<{ request: Binding; concern?: Concern }>()
defineOptions({ options: { virtualHost: true } })
const words = computed(() => sayRequest(props.request))
const matter = computed(() => props.concern && sayConcern(props.concern, props.request))
const needsHer = computed(
  () => props.request.status !== 'pending' || props.request.needs_name || props.request.paper_votes,
)
</script>
<template>
  <view class="paper first top-card">
    <view class="sub">{{ matter ? matter.head : words.head }}</view>
    <view v-if="matter" class="lead plain">{{ matter.line }}</view>
    <view v-if="words.line" class="lead">{{ words.line }}</view>
    <button :class="['do', needsHer ? '' : 'calm']" @click="go('bind/request', { id: request.id })">
      {{ words.button }}
    </button>
  </view>
</template>
