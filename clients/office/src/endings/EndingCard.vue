<script setup lang="ts">
import { computed } from 'vue'
import { api, want } from '../api/client'
import { session } from '../api/session'
import DeedButton from '../parts/DeedButton.vue'
import FileLinks from '../parts/FileLinks.vue'
import { CODES, fullDay, fullDayAndTime } from '../words'
import EndingButton from './EndingButton.vue'
import { confirmEnding, declineEnding, endingsVersion, pageOf, type Ending, type EndingFields } from './endings'

const props = defineProps<{ ending: Ending; linked?: boolean }>()
const emit = defineEmits<{ changed: [] }>()

const path = computed(() => ({ id: props.ending.id }))
const isReverting = computed(() => props.ending.needs_second && props.ending.status === 'effective')
const showsRequest = computed(() => props.linked && props.ending.kind === 'list_mending' && props.ending.needs_second)
const name = computed(() => `${isReverting.value ? '撤回' : ''}${props.ending.title}：${props.ending.label}`)
const papers = computed(() =>
  props.ending.file_ids?.map((file) => `/api/v1/staff/endings/${props.ending.id}/files/${file}`),
)

// Only annulling or upholding the decision closes this task.
const isChallenge = (link: string): boolean => props.ending.kind === 'doubt_decided' && link.startsWith('/motions/')

function revert({ reason }: EndingFields, dry_run: boolean): Promise<Ending> {
  const params = { path: path.value, query: { dry_run } }
  return want(api.POST('/api/v1/staff/endings/{id}/revert', { params, body: { reason } }))
}

async function decline(reason: string): Promise<void> {
  await declineEnding(props.ending.id, reason)
  emit('changed')
}

async function completeTask(task_id: string, reason: string): Promise<void> {
  const params = { path: { ...path.value, task_id } }
  await want(api.POST('/api/v1/staff/endings/{id}/tasks/{task_id}/complete', { params, body: { reason } }))
  endingsVersion.value++
}
</script>

<template>
  <article class="ending">
    <p class="heading">
      <b>{{ ending.title }}</b>
      <RouterLink v-if="linked" :to="pageOf(ending)">{{ ending.label }}</RouterLink>
      <span v-else>{{ ending.label }}</span>
      <span class="soft">{{ fullDay(ending.on) }} {{ ending.cause_words }}</span>
      <span class="tag" :class="ending.needs_second ? 'wait' : 'none'">
        {{ isReverting ? '撤回待复核' : CODES.ending_status[ending.status] }}
      </span>
      <RouterLink v-if="showsRequest" :to="'/bindings?tab=review&home=' + ending.page_id">看申请和比对</RouterLink>
      <FileLinks :paths="papers ?? []" />
    </p>
    <div v-for="(step, i) in ending.steps" :key="i">
      <span class="soft">{{ fullDayAndTime(step.at) }} {{ step.by?.name || '系统' }}</span>
      {{ CODES.ending_action[step.action] }}{{ step.reason && '：' + step.reason }}
      <ul v-if="step.consequences.length" class="soft">
        <li v-for="(sentence, j) in step.consequences" :key="j">{{ sentence }}</li>
      </ul>
    </div>
    <div v-for="task in ending.tasks" :key="task.id" class="heading">
      <span class="tag wait">待街道处理</span>
      <RouterLink :to="task.link || pageOf(ending)">{{ task.text }}</RouterLink>
      <DeedButton
        v-if="session.member?.rights.includes('endings.review') && !isChallenge(task.link)"
        words="办结"
        title="办结后续事项"
        reason="处理结果"
        :run="(reason) => completeTask(task.id, reason)"
        >{{ task.text }}</DeedButton
      >
    </div>
    <div class="heading">
      <EndingButton
        v-if="ending.allowed.includes('confirm')"
        words="复核"
        :title="name"
        reason-optional
        :previews-at-once="ending.kind === 'outside_record'"
        :send="(fields, dryRun) => confirmEnding(ending.id, fields, dryRun)"
        @done="emit('changed')"
      />
      <DeedButton
        v-if="ending.allowed.includes('decline')"
        :words="ending.allowed.includes('confirm') ? '不予通过' : '取消申请'"
        :title="name"
        reason="理由"
        :run="decline"
        >这项申请不生效，记录保留。</DeedButton
      >
      <EndingButton
        v-if="ending.allowed.includes('revert')"
        words="撤回"
        :title="'撤回' + name"
        :send="revert"
        @done="emit('changed')"
      />
    </div>
  </article>
</template>

<style scoped>
.ending {
  display: grid;
  gap: 6px;
  padding: 12px 0;
  overflow-wrap: anywhere;
}
.ending + .ending {
  border-top: 1px solid var(--line);
}
.heading {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 6px 12px;
}
ul {
  margin: 0;
  padding-left: 1.4em;
  list-style: disc;
}
a {
  text-decoration: underline;
}
</style>
