<script setup lang="ts">
// An owner denies the consent that staff entered for her home (不是我答的), which opens a case for the street.
import { computed, reactive, ref } from 'vue'
import FormScreen from '../../parts/FormScreen.vue'
import ListRow from '../../parts/ListRow.vue'
import MessageScreen from '../../parts/MessageScreen.vue'
import { go } from '../../platform/navigate'
import { useWrite } from '../../use/write'
import { dueOf, type Filed } from '../../words/complaint'

const props = defineProps<{
  title: string
  surveyId: string
  home: { property_id: string; label: string; entered_consent?: string; accepted?: boolean }
}>()
const emit = defineEmits<{ filed: []; back: [] }>()
defineOptions({ options: { virtualHost: true } })

const question = '这个不是您答的？'
const advice = '也问问家里人答过没有。街道会看到您的姓名和房号，社区和邻居看不到。'
const entered = computed(
  (): string => `${props.home.accepted ? '手机上' : '工作人员'}填的是“${props.home.entered_consent}”`,
)
const filed = ref<Filed>()
const write = reactive(
  useWrite<Filed>(
    () => `denial.${props.surveyId}.${props.home.property_id}`,
    (answer) => {
      filed.value = answer
      emit('filed')
    },
  ),
)

function deny(): void {
  const body = { survey_id: props.surveyId, property_id: props.home.property_id }
  write.submit('您说的“不是我答的”', 'survey/fill', 'post', '/api/v1/complaints', { body })
}
</script>
<template>
  <MessageScreen v-if="filed" :title="title" :who="home.label" head="交给街道了" :line="dueOf(filed)">
    <view class="paper list">
      <ListRow head="看办到哪一步" line="也可以再补几句" @open="go('report/case', { id: filed.id })" />
    </view>
  </MessageScreen>
  <FormScreen
    v-else
    :title="title"
    :who="home.label"
    :aloud="[question, entered, advice]"
    :write="write"
    button="提交：不是我答的"
    ready
    @send="deny"
  >
    <view class="ask">{{ question }}</view>
    <view class="paper">
      <view class="strong">{{ entered }}</view>
    </view>
    <view class="lead plain">{{ advice }}</view>
    <button class="more" @click="emit('back')">点错了，不交 ›</button>
  </FormScreen>
</template>
