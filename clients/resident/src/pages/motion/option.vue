<script setup lang="ts">
// What the ballot says about one candidate or option. Reading it selects nothing.
import { computed, ref } from 'vue'
import { call } from '../../api/call'
import { isElection, listQuestions, nameOption } from '../../ballot/marks'
import MessageScreen from '../../parts/MessageScreen.vue'
import Opening from '../../parts/Opening.vue'
import Screen from '../../parts/Screen.vue'
import { goBack } from '../../platform/navigate'
import { onPageLoad, type PageParams } from '../../platform/params'
import { useQuery } from '../../use/query'

const params = ref<PageParams>({})
const { data, failed, show } = useQuery(
  () => 'motion.' + params.value.id,
  () => call('get', '/api/v1/motions/{id}', { path: { id: params.value.id ?? '' } }),
)
const shown = computed(() => {
  const question = data.value && listQuestions(data.value).find((q) => q.id === params.value.question)
  const options = question?.options ?? []
  const index = options.findIndex((option) => option.code === params.value.code)
  if (!question || index < 0) return undefined
  const [title, unit] = isElection(question) ? ['候选人', '位'] : ['详情', '个']
  const who = `第${index + 1}${unit}，共${options.length}${unit}`
  return { ...options[index], name: nameOption(question, options[index]), title, who }
})

onPageLoad((query) => {
  params.value = query
  void show()
})
</script>
<template>
  <Screen v-if="shown" :title="shown.title" :who="shown.who" :aloud="[shown.name, shown.detail ?? '']">
    <view class="ask">{{ shown.name }}</view>
    <view v-if="shown.building" class="lead plain">{{ shown.building }}的业主</view>
    <view v-if="shown.withdrawn" class="paper warning">已经退出，选了也不能当选。</view>
    <view class="paper">
      <view class="small">选票上的介绍</view>
      <text class="quote text block">{{ shown.detail }}</text>
    </view>
    <template #foot>
      <view class="say">在这里看，不会改动您选的</view>
      <button class="do" @click="goBack">看完了，回去选</button>
    </template>
  </Screen>
  <MessageScreen v-else-if="data" title="详情" who=" " head="选票上没有这一项" />
  <Opening v-else title="详情" :failed="failed" @again="show" />
</template>
