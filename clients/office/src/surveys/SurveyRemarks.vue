<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRouter } from 'vue-router'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import { prefillCase } from '../complaints/prefill'
import LineIcon from '../parts/LineIcon.vue'
import LoadState from '../parts/LoadState.vue'
import PageTurner from '../parts/PageTurner.vue'
import PollStep from '../polls/PollStep.vue'
import { count } from '../words'
import { nameDoor, unitOf, type Survey } from './survey'

// Step 3: who is dissatisfied or wrote something. Loading is logged and ends a danger's task, so mount it only in sight.
const props = defineProps<{ survey: Survey }>()
const SIZE = 20
const router = useRouter()
const { id, questions } = props.survey
const page = ref(1)
const { data, failed, refresh } = useQuery(() => {
  const params = { path: { id }, query: { page: page.value, page_size: SIZE } }
  return want(api.GET('/api/v1/staff/surveys/{id}/remarks', { params }))
})
const graded = computed(() => data.value?.graded && questions.find((q) => q.code === data.value!.graded))

const title = computed((): string => {
  if (!data.value) return '看结果'
  const { total, dissatisfied } = data.value
  const say = (n: number): string => `${count(n)} ${unitOf(props.survey)}`
  if (!total) return graded.value ? '没有不满意的，也没有人留话' : '没有人留话'
  if (!dissatisfied) return say(total) + '留了话'
  return say(dissatisfied) + '不满意' + (total > dissatisfied ? `，另有 ${say(total - dissatisfied)}留了话` : '')
})

const isUrgent = (remark: Schema['SurveysRemark']): boolean => !!remark.danger && !remark.complaint_id

async function openCase({ estate_id, label, words, grade }: Schema['SurveysRemark']): Promise<void> {
  const text = words.join('\n') || `在“${props.survey.title}”中选了“${grade}”，没有写原因。`
  prefillCase({ channel: 'walk_in', estate_id, place: label, text })
  await router.push('/complaints/new')
}
</script>

<template>
  <PollStep class="remarks" :number="3" :title="title" :detail="data?.total ? '要办的事，请转为反映。' : ''" is-opened>
    <template #aside
      ><small class="soft"><LineIcon name="eye" /> 查看会留下记录</small></template
    >
    <LoadState :data="data" :failed="failed" @again="refresh">
      <p v-for="home in data!.erased_dangers" :key="home.property_id" class="told" role="alert">
        {{ nameDoor(survey, home) }}
        留过可能有险情的话，原话已随回答更改、撤回或不予计入而删除。请今天联系这户问明，本提示只显示一次。
      </p>
      <p v-if="data!.items.some(isUrgent)" class="told">
        可能有险情的，请现在就联系这户（点门牌查电话）或转为反映：看过以后，今日待办不再提醒。
      </p>
      <table v-if="data!.total" class="t tight">
        <thead>
          <tr>
            <th>门牌</th>
            <th v-if="graded">{{ graded.overall ? '对改造总体' : graded.label }}</th>
            <th>原话</th>
            <td />
          </tr>
        </thead>
        <tbody>
          <tr v-for="(remark, i) in data!.items" :key="i">
            <td>
              <RouterLink :to="'/homes/' + remark.property_id">
                <b>{{ nameDoor(survey, remark) }}</b>
              </RouterLink>
            </td>
            <td v-if="graded" :class="{ amber: remark.dissatisfied }">{{ remark.grade }}</td>
            <td class="said">
              <span v-if="remark.danger" class="tag late"><LineIcon name="triangle-alert" /> 可能有险情</span>
              <span v-if="remark.waiting" class="tag wait">手机作答，未核对</span>
              <span class="text">{{ remark.words.join('\n') }}</span>
            </td>
            <td class="n">
              <RouterLink v-if="remark.complaint_id" class="known" :to="'/complaints/' + remark.complaint_id">
                已有反映 {{ remark.complaint_number }}
              </RouterLink>
              <button :class="{ go: isUrgent(remark) }" @click="openCase(remark)">转为反映</button>
            </td>
          </tr>
        </tbody>
      </table>
      <PageTurner v-if="data!.total > SIZE" v-model="page" :total="data!.total" :size="SIZE" />
    </LoadState>
  </PollStep>
</template>

<style scoped>
.card.remarks {
  flex: none;
}
.card.remarks :deep(.body) {
  padding: 0 20px;
}
.told {
  margin: 8px 0;
}
.t td b {
  font-size: 15px;
}
.said {
  width: 60%;
}
.text {
  font-size: 15px;
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
.tag,
.known {
  margin-right: 8px;
}
td button {
  padding: 4px 14px;
}
</style>
