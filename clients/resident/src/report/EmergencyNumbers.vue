<script setup lang="ts">
// What to do in a danger, and whom to call. The national numbers need no server.
import { computed } from 'vue'
import type { Schema } from '../api/call'
import { dial } from '../platform/media'
import { readSeenHome } from '../use/home'
import { adviceFor, type Danger } from '../words/danger'

const props = defineProps<{
  kind?: Danger
  numbers?: Schema['NumberBody'][]
  estate?: string // whose community to call; without it, that of the resident's home
  headless?: boolean // the caller shows the heading
}>()
defineOptions({ options: { virtualHost: true } })

const rescue = { number: '119', label: '火警、抢险救援' }
const ambulance = { number: '120', label: '急救' }
const police = { number: '110', label: '报警' }
const shown = computed(() => {
  const numbers = props.numbers ?? []
  // Where the kind is unknown, the gas company takes the place of the police.
  if (props.kind === 'unchecked' && numbers.length > 3) return numbers.filter((n) => n.number !== police.number)
  if (numbers.length) return numbers
  if (props.kind === 'shaft') return [police, rescue, ambulance]
  return props.kind === 'injury' ? [ambulance, rescue, police] : [rescue, ambulance, police]
})
const advice = computed(() => adviceFor(props.kind))
const homes = readSeenHome()?.homes ?? []
// Where the estate is unknown, each of her communities is offered by name.
const communities = computed(() => {
  const near = homes.filter((home) => home.telephone && (!props.estate || home.estate_id === props.estate))
  return near.filter((home, i) => near.findIndex((other) => other.telephone === home.telephone) === i)
})
</script>
<template>
  <view>
    <view v-if="!headless" class="sub now danger-heading">{{ advice[0] }}</view>
    <view v-for="line in advice.slice(1)" :key="line" class="danger-advice">{{ line }}</view>
    <view class="first-call">
      <button :class="['do', kind ? 'alarm' : 'outlined-call']" @click="dial(shown[0].number)">
        <text class="first-number">打 {{ shown[0].number }}</text>
        <text class="call-label">{{ shown[0].label }}</text>
      </button>
    </view>
    <view class="pair">
      <button v-for="n in shown.slice(1)" :key="n.number" class="do outlined-call" @click="dial(n.number)">
        打 {{ n.number }}<text class="call-label">{{ n.label }}</text>
      </button>
    </view>
    <button v-for="home in communities" :key="home.id" class="more community-call" @click="dial(home.telephone!)">
      打给{{ communities.length > 1 ? home.community : '社区' }} {{ home.telephone }}
    </button>
  </view>
</template>
