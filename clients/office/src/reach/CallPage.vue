<script setup lang="ts">
import { computed, ref } from 'vue'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import ActionNote from '../parts/ActionNote.vue'
import LoadState from '../parts/LoadState.vue'
import PageHead from '../parts/PageHead.vue'
import { isPoll, nounOf, reword } from '../polls/poll'
import { count, fullDayAndTime } from '../words'
import CallLog from './CallLog.vue'
import { describeAmount, onDigit, useCallList } from './calls'
import OpenCall from './OpenCall.vue'

const props = defineProps<{ id: string }>()
const { data: motion, failed: motionFailed } = useQuery(() =>
  want(api.GET('/api/v1/staff/motions/{id}', { params: { path: { id: props.id } } })),
)
const { list, loaded, busy, refused, start, stop, next, record, undo } = useCallList(() => props.id)
const asksWillingness = computed(() => !!motion.value && isPoll(motion.value))
const purpose = computed(() => '电话提醒业主参加本次' + (motion.value ? nounOf(motion.value) : '表决'))
const say = (sentence: string): string => (motion.value ? reword(motion.value, sentence) : sentence)
const vFocus = { mounted: (button: HTMLElement) => button.focus() }

const progress = computed(() => {
  if (!list.value) return []
  const { due, waiting, held, declined, no_number, missing_heads, missing_area_m2 } = list.value.counts
  const groups = { 待拨打: due, 已打过: waiting, 同事正在打: held, 不愿参加: declined, 没有可用号码: no_number }
  const left = Object.entries(groups).flatMap(([name, heads]) => (heads ? `${name} ${count(heads)} 户` : []))
  const missing = describeAmount(missing_heads, missing_area_m2)
  return [
    left.length ? `未参与的：${left.join('，')}。` : '各户都已交票。',
    missing ? `距参与要求还差 ${missing}${missing_area_m2 ? '，面积大的先打' : ''}。` : '已达到参与要求。',
  ]
})

// Only one step back by key: struck twice, it would undo the call before as well.
const undoneId = ref('')
const mayUndo = computed(
  () => !!list.value?.purpose && !!list.value.last_call_id && list.value.call?.id !== undoneId.value,
)
function undoLast() {
  if (!list.value || !mayUndo.value || busy.value) return
  undoneId.value = list.value.last_call_id
  void undo(undoneId.value)
}
onDigit((digit) => digit === 0 && undoLast())
</script>

<template>
  <LoadState :data="loaded.data.value" :failed="loaded.failed.value" thing="这次表决" @again="loaded.refresh">
    <PageHead title="电话提醒" :estate-id="motion?.estate_id">
      <template #crumb>
        <RouterLink to="/motions">表决</RouterLink> /
        <RouterLink v-if="motion" :to="`/motions/${id}?tab=${asksWillingness ? 'doors' : 'reach'}`">{{
          motion.title
        }}</RouterLink>
      </template>
      <template v-if="list?.purpose">
        <button :disabled="busy || !mayUndo" @click="undoLast"><kbd>0</kbd> 撤回上一个</button>
        <button :disabled="busy" @click="stop">结束拨打</button>
      </template>
    </PageHead>
    <ActionNote :refused="motionFailed" />
    <div v-if="list && motion" class="cols">
      <div class="stack">
        <section class="card" aria-label="当前通话" aria-live="polite">
          <p v-if="!list.callable">现在不能投票，不再显示号码。</p>
          <template v-else-if="!list.purpose">
            <p>逐个显示未参与业主的号码，按一个键登记结果。</p>
            <p class="hint">每显示一个号码，都以“{{ purpose }}”为用途记入操作记录。4 小时后须重新开始。</p>
            <p class="ends"><button v-focus class="go" @click="start(purpose)">开始拨打</button></p>
          </template>
          <OpenCall
            v-else-if="list.call"
            :key="list.call.id"
            :call="list.call"
            :say="say"
            :busy="busy"
            @record="record"
          />
          <template v-else>
            <p>{{ list.counts.due ? '号码已收起。' : '现在没有待拨打的号码。' }}</p>
            <p class="ends">
              <button v-if="!list.counts.due && list.counts.waiting" :disabled="busy" @click="next(true)">
                提前再打一户
              </button>
              <button class="go" :disabled="busy" @click="next(false)">
                {{ list.counts.due ? '继续拨打' : '刷新' }}
              </button>
            </p>
          </template>
          <ActionNote :refused="refused" />
        </section>
        <section v-if="list.callable" class="card">
          <p v-if="motion">
            {{ motion.scope.label }}：{{ fullDayAndTime(motion.opens_at) }} 开始投票，{{
              fullDayAndTime(motion.closes_at)
            }}
            截止。
          </p>
          <p v-for="line in progress" :key="line">{{ line }}</p>
          <p class="hint">
            只提醒参加，不询问、不引导如何选择。{{ asksWillingness ? '' : '电话不算送达。'
            }}{{ say('要纸质票的，会给街道、社区和网格员留消息。') }}
          </p>
          <p class="hint">
            无人接听、稍后再打的，2 小时后再次列出；已提醒、{{ say('要纸质票') }}的，截止前过 3 天仍未参与再次列出。
          </p>
        </section>
      </div>
      <CallLog :id="id" :say="say" :may-undo="!!list.purpose" :busy="busy" @undo="undo" />
    </div>
  </LoadState>
</template>

<style scoped>
.cols {
  grid-template-columns: 1.6fr 1fr;
}
.cols :deep(kbd),
kbd {
  padding: 0 6px;
  border: 1px solid var(--line);
  border-radius: 4px;
  font: inherit;
}
</style>
