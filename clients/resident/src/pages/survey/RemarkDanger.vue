<script setup lang="ts">
// A remark names a danger: whom to call, and the way to report it.
import { computed } from 'vue'
import type { Schema } from '../../api/call'
import Screen from '../../parts/Screen.vue'
import EmergencyNumbers from '../../report/EmergencyNumbers.vue'
import { adviceFor, type Danger } from '../../words/danger'

const props = defineProps<{
  title: string
  danger: { kind: Danger; numbers: Schema['NumberBody'][]; estate?: string }
  status: string // of the survey
  anonymous?: boolean
}>()
const emit = defineEmits<{ report: []; dismiss: [] }>()
defineOptions({ options: { virtualHost: true } })

const why = '您写的事可能有危险，' + (props.anonymous ? '匿名问卷里的话不一定有人看。' : '问卷不一定马上有人看。')
const advice = computed(() => adviceFor(props.danger.kind))
</script>
<template>
  <Screen :title="title" :who="status" :aloud="[status, why, ...advice]" inner @back="emit('dismiss')">
    <view class="danger-advice">{{ why }}</view>
    <view class="ask now">{{ advice[0] }}</view>
    <EmergencyNumbers :kind="danger.kind" :numbers="danger.numbers" :estate="danger.estate" headless />
    <button class="more" @click="emit('dismiss')">没有危险，不用反映 ›</button>
    <template #foot>
      <view v-if="anonymous" class="say">反映不匿名，问卷里的话不带过去</view>
      <button class="do" @click="emit('report')">马上反映这件事</button>
    </template>
  </Screen>
</template>
