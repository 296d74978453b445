<script setup lang="ts">
// The official steps of a lift, as far as the office has recorded them.
import { computed, ref } from 'vue'
import { call } from '../../api/call'
import ListRow from '../../parts/ListRow.vue'
import Opening from '../../parts/Opening.vue'
import Screen from '../../parts/Screen.vue'
import { onPageLoad } from '../../platform/params'
import { useQuery } from '../../use/query'
import { sayStep } from '../../words/liftsteps'
import { sayStale } from '../../words/stale'

const title = '办理手续'
const id = ref('')
const { data, at, failed, show } = useQuery(
  () => 'steps.' + id.value,
  () => call('get', '/api/v1/lift-plans/{id}/steps', { path: { id: id.value } }),
)
const head = computed(() => `一共${data.value?.items.length}道手续`)
const aloud = computed(() => [head.value, ...(data.value?.items ?? []).flatMap((step) => [step.name, sayStep(step)])])

onPageLoad((params) => {
  id.value = params.id ?? ''
  show()
})
</script>
<template>
  <Screen v-if="data" :title="title" who="加装电梯" :aloud="aloud" :strip="sayStale(failed, at)">
    <view class="ask">{{ head }}</view>
    <view class="lead">社区登记以后，这里才有日期。</view>
    <view class="paper list">
      <ListRow
        v-for="(step, i) in data.items"
        :key="step.step"
        :head="`${i + 1}. ${step.name}`"
        :line="sayStep(step)"
        still
      />
    </view>
  </Screen>
  <Opening v-else :title="title" :failed="failed" @again="show" />
</template>
