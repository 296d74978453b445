<script setup lang="ts">
// What a version of a scheme changed against the one before.
import { computed, ref } from 'vue'
import { call } from '../../api/call'
import Opening from '../../parts/Opening.vue'
import Screen from '../../parts/Screen.vue'
import { goBack } from '../../platform/navigate'
import { onPageLoad } from '../../platform/params'
import { useQuery } from '../../use/query'
import { listChanges } from '../../words/scheme'

const id = ref('')
const version = ref('')
const { data, failed, show } = useQuery(
  () => `changes.${id.value}.${version.value}`,
  () => call('get', '/api/v1/schemes/{id}/versions/{n}/diff', { path: { id: id.value, n: version.value } }),
)
const head = computed(() => `第${version.value}版改了这些`)
const changes = computed(() => (data.value ? listChanges(data.value) : []))
onPageLoad((params) => {
  id.value = params.id ?? ''
  version.value = params.version ?? ''
  show()
})
</script>
<template>
  <Screen
    v-if="data"
    title="改造方案"
    :who="`和第${data.from}版比`"
    :aloud="[head, data.reason ?? '', ...changes.flatMap((change) => [change.head, change.line])]"
  >
    <view class="ask">{{ head }}</view>
    <view v-if="data.reason" class="lead plain text">{{ data.reason }}</view>
    <view v-for="(change, i) in changes" :key="i" class="paper">
      <view class="strong">{{ change.head }}</view>
      <text class="text block">{{ change.line }}</text>
    </view>
    <template #foot><button class="do" @click="goBack">知道了</button></template>
  </Screen>
  <Opening v-else title="改造方案" :failed="failed" @again="show" />
</template>
