<script setup lang="ts">
// A report that is slow, unanswered or refused. It may be about a danger, so the emergency numbers are in sight.
import { computed, type UnwrapNestedRefs } from 'vue'
import type { Schema } from '../api/call'
import Screen from '../parts/Screen.vue'
import type { useWrite } from '../use/write'
import EmergencyNumbers from './EmergencyNumbers.vue'

const props = defineProps<{
  title: string
  write: UnwrapNestedRefs<ReturnType<typeof useWrite>>
  numbers?: Schema['NumberBody'][]
}>()
const emit = defineEmits<{ edit: [] }>()
defineOptions({ options: { virtualHost: true } })
const words = computed(() => {
  const { refused, held, noNetwork } = props.write
  if (refused) return ['没有交上去', refused]
  if (!held) return ['网慢，还在交', '不用再按。']
  if (noNetwork) return ['还没有交上去，手机没有网', '已经记在手机里，有网时打开会自动交。']
  return ['还没有交上去，社区的系统没有回应', '已经记在手机里，这一页开着会自动再交。']
})
</script>
<template>
  <Screen
    :title="title"
    :who="title"
    :aloud="[...words, '有危险不要等，先打电话']"
    :inner="!!write.refused"
    @back="emit('edit')"
  >
    <view class="ask">{{ words[0] }}</view>
    <view :class="write.refused ? 'lead plain text' : 'small text'">{{ words[1] }}</view>
    <EmergencyNumbers :numbers="numbers" />
    <template #foot>
      <button v-if="write.refused" class="do" @click="emit('edit')">回去看看</button>
      <button v-else-if="write.held" class="do" @click="write.again()">再试一次</button>
      <button v-else class="do off">正在交</button>
    </template>
  </Screen>
</template>
