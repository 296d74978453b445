<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useAction } from '../api/action'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import { session } from '../api/session'
import ActionNote from '../parts/ActionNote.vue'
import LineIcon from '../parts/LineIcon.vue'
import LoadState from '../parts/LoadState.vue'
import PageTurner from '../parts/PageTurner.vue'
import StepCard from '../steps/StepCard.vue'
import { summary } from '../today/summary'
import { count } from '../words'
import { nameDoor, unitOf, type Survey } from './survey'

// Step 3: who is dissatisfied or wrote something. Loading is logged, so mount it only in sight.
// Of a poll's questionnaire and of an anonymous survey it lists only dangers, and shows nothing if there is none.
const props = defineProps<{ survey: Survey }>()
const SIZE = 20
const { id, questions, anonymous, by_door: isByDoor } = props.survey
const page = ref(1)
const { data, failed, refresh } = useQuery(() => {
  const params = { path: { id }, query: { page: page.value, page_size: SIZE } }
  return want(api.GET('/api/v1/staff/surveys/{id}/remarks', { params }))
})
watch(
  () => summary.value?.survey_dangers,
  (now = 0, before = now) => now > before && refresh(),
)
const graded = computed(() => data.value?.graded && questions.find((q) => q.code === data.value!.graded))

const title = computed((): string => {
  if (!data.value) return '看结果'
  const { total, dissatisfied } = data.value
  if (!isByDoor) return '可能有险情的留言'
  const say = (n: number): string => `${count(n)} ${unitOf(props.survey)}`
  if (!total) return graded.value ? '没有不满意的，也没有人留话' : '没有人留话'
  if (!dissatisfied) return say(total) + '留了话'
  return say(dissatisfied) + '不满意' + (total > dissatisfied ? `，另有 ${say(total - dissatisfied)}留了话` : '')
})

const isShown = computed(() => isByDoor || !!failed.value || !!data.value?.total || !!data.value?.erased_dangers)
const firstStep = anonymous
  ? '这是匿名问卷，没有门牌，请今天派人去看'
  : '可能有险情的，请现在就联系这户（点门牌查电话）'

const mayRuleOut = session.member!.rights.includes('complaints.conduct')

// The digests of the remarks that the clerk has ticked as being about the community.
const aboutCommunity = ref<string[]>([])

// The digest makes the server refuse words that have changed since they were shown; the list then shows the new ones.
const decide = useAction(async ({ property_id, digest }: Schema['SurveysRemark'], outcome: 'case' | 'no_danger') => {
  const body = { outcome, digest, about_community: outcome === 'case' && aboutCommunity.value.includes(digest ?? '') }
  const request = { params: { path: { id, property_id: property_id || '-' } }, body }
  try {
    await want(api.POST('/api/v1/staff/surveys/{id}/remarks/{property_id}', request))
  } finally {
    await refresh()
  }
})

const unreadKeys = computed(() => data.value?.items.flatMap((remark) => remark.unread_key ?? []) ?? [])

function turnToUnread(): void {
  if (data.value?.first_unread) page.value = Math.ceil(data.value.first_unread / SIZE)
}

// Only the rows in sight are marked, so a remark that has arrived since stays a task.
const markRead = useAction(async () => {
  const body = { unread_keys: unreadKeys.value }
  await want(api.POST('/api/v1/staff/surveys/{id}/remarks', { params: { path: { id } }, body }))
  await refresh()
  turnToUnread()
})

// A second click could hit whatever has moved into the button's place.
function decideOnce(click: MouseEvent, remark: Schema['SurveysRemark'], outcome: 'case' | 'no_danger'): void {
  if (click.detail < 2) void decide.run(remark, outcome)
}
</script>

<template>
  <StepCard
    v-if="isShown"
    class="remarks"
    :number="isByDoor ? 3 : undefined"
    :title="title"
    :detail="data?.total ? '要办的事，请转为反映。' : ''"
    is-opened
  >
    <template #aside
      ><small class="soft"><LineIcon name="eye" /> 查看会留下记录</small></template
    >
    <LoadState :data="data" :failed="failed" @again="refresh">
      <p v-for="home in data!.erased_dangers" :key="home.digest" class="told" role="alert">
        <template v-if="anonymous"
          >有一条留言曾被认作险情，现在已不在这里。请在下面的留言里查明，确有险情的另行登记投诉。</template
        >
        <template v-else>
          {{ nameDoor(survey, home) }}
          留过可能有险情的话，原话已随回答更改、撤回或不予计入而删除。请今天联系这户问明，确有险情的另行登记投诉。
        </template>
        <button v-if="mayRuleOut" :disabled="decide.busy.value" @click="decideOnce($event, home, 'no_danger')">
          已问明，不再提醒
        </button>
        <template v-else>问明后请告诉街道，由街道结束这条待办。</template>
      </p>
      <p v-if="data!.items.some((remark) => remark.task)" class="told">
        {{ firstStep }}。转为反映，或者街道确认不是险情以后，今日待办才不再提醒。
      </p>
      <ActionNote :refused="decide.refused.value" />
      <table v-if="data!.total" class="t tight">
        <thead>
          <tr>
            <th>{{ anonymous ? '问卷范围' : '门牌' }}</th>
            <th v-if="graded">{{ graded.overall ? '对改造总体' : graded.label }}</th>
            <th>原话</th>
            <td />
          </tr>
        </thead>
        <tbody>
          <tr v-for="(remark, i) in data!.items" :key="i">
            <td>
              <template v-if="anonymous">{{ remark.estate }}</template>
              <RouterLink v-else :to="'/homes/' + remark.property_id">
                <b>{{ nameDoor(survey, remark) }}</b>
              </RouterLink>
            </td>
            <td v-if="graded" :class="{ amber: remark.dissatisfied }">{{ remark.grade }}</td>
            <td class="said">
              <span v-if="remark.no_danger" class="tag">街道确认不是险情</span>
              <span v-else-if="remark.danger" class="tag late"><LineIcon name="triangle-alert" /> 可能有险情</span>
              <span v-if="remark.waiting" class="tag wait">手机作答，未核对</span>
              <span v-if="remark.replaced" class="tag">这份回答已不计入</span>
              <span v-if="remark.unread_key" class="tag wait">没看过</span>
              <span v-if="remark.secret && !remark.hidden" class="tag late">保密，社区看不到</span>
              <span class="text" :class="{ soft: remark.hidden }">{{ remark.words.join('\n') }}</span>
            </td>
            <td class="n">
              <RouterLink v-if="remark.complaint_id" class="known" :to="'/complaints/' + remark.complaint_id">
                已有反映 {{ remark.complaint_number }}
              </RouterLink>
              <span v-else-if="remark.hidden" class="soft">{{ remark.handled ? '已处理' : '由街道办理' }}</span>
              <template v-else-if="remark.words.length">
                <label class="about" title="按保密件转给街道，社区不再看到这段话，也不能办理">
                  <input v-model="aboutCommunity" type="checkbox" :value="remark.digest" /> 反映的是社区
                </label>
                <button
                  v-if="remark.task && mayRuleOut"
                  :disabled="decide.busy.value"
                  @click="decideOnce($event, remark, 'no_danger')"
                >
                  不是险情
                </button>
                <button
                  :class="{ go: remark.task }"
                  :disabled="decide.busy.value"
                  @click="decideOnce($event, remark, 'case')"
                >
                  转为反映
                </button>
              </template>
            </td>
          </tr>
        </tbody>
      </table>
      <ActionNote :refused="markRead.refused.value" />
      <p v-if="data!.unread" class="unread">
        还有 {{ count(data!.unread) }} 条没看过。看完以后，今日待办不再提醒。
        <button v-if="unreadKeys.length" :disabled="markRead.busy.value" @click="$event.detail < 2 && markRead.run()">
          这一页看过了
        </button>
        <button v-else @click="turnToUnread">翻到没看过的</button>
      </p>
      <PageTurner v-if="data!.total > SIZE" v-model="page" :total="data!.total" :size="SIZE" />
    </LoadState>
  </StepCard>
</template>

<style scoped>
.card.remarks {
  flex: none;
}
.card.remarks :deep(.body) {
  padding: 0 20px;
}
.told,
.unread {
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
.tag {
  margin-right: 8px;
}
.known {
  color: var(--brand);
  text-decoration: underline;
}
.about {
  display: inline;
  white-space: nowrap;
}
.about input {
  display: inline;
  width: auto;
  margin: 0;
  vertical-align: middle;
}
td button {
  margin-left: 8px;
  padding: 4px 14px;
}
</style>
