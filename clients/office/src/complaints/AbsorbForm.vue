<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useAction } from '../api/action'
import { allPages, api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import { asRefusal } from '../api/refusal'
import { session } from '../api/session'
import LoadState from '../parts/LoadState.vue'
import { CODES, day } from '../words'
import { stepWords, type Case } from './steps'

type Listed = Schema['CaseBody']

// Merges the ticked cases of an estate with this one. Each is merged by itself, and gets a line that says how it went.
const props = defineProps<{ case: Case }>()
const emit = defineEmits<{ changed: []; close: [] }>()
const open = useQuery(() => {
  const query = { list: 'mergeable' as const, estate_id: props.case.estate_id }
  return want(allPages.GET('/api/v1/staff/complaints', { params: { query } }))
})
const keptId = ref(props.case.id)
const ids = ref<string[]>([])
const isAlike = (c: Listed): number => Number(c.category === props.case.category)
const others = computed(() =>
  (open.data.value?.items ?? []).filter((c) => c.id !== props.case.id).sort((a, b) => isAlike(b) - isAlike(a)),
)
const ticked = computed(() => others.value.filter((c) => ids.value.includes(c.id)))
watch(ids, () => ids.value.includes(keptId.value) || (keptId.value = props.case.id))
const results = ref<{ text: string; isMerged: boolean }[]>([])

/** A case that an earlier try or a colleague has merged into the same one counts as merged. */
async function mergeOne(id: string, into: string): Promise<void> {
  const params = { path: { id } }
  const body = { into, text: stepWords('merge').usual }
  try {
    await want(api.POST('/api/v1/staff/complaints/{id}/merge', { params, body }))
  } catch (error) {
    const now = await want(api.GET('/api/v1/staff/complaints/{id}', { params }))
    if (now.merged_into !== into) throw error
  }
}

const merge = useAction(async () => {
  const all: Listed[] = [props.case, ...ticked.value]
  const kept = all.find((c) => c.id === keptId.value) ?? props.case
  results.value = []
  for (const { id, number } of all.filter((c) => c !== kept)) {
    try {
      await mergeOne(id, kept.id)
      results.value.push({ text: `${number} 已并入 ${kept.number}`, isMerged: true })
    } catch (error) {
      results.value.push({ text: `${number} 没有并入：${asRefusal(error).message}`, isMerged: false })
    }
  }
  emit('changed')
  await open.refresh()
})
const isFinished = computed(() => !merge.busy.value && results.value.length > 0 && !ticked.value.length)
</script>

<template>
  <form class="step" @submit.prevent="merge.run()">
    <LoadState v-if="!isFinished" :data="open.data.value" :failed="open.failed.value" @again="open.refresh">
      <p>
        {{ props.case.estate }}{{ others.length ? '在办的诉求里，哪些说的是同一件事？' : '没有其他可以合并的诉求。' }}
      </p>
      <p v-if="session.member!.role === 'community'" class="soft">这里只列社区可以直接答复的，其余的由街道合并。</p>
      <div class="ticks">
        <label v-for="c in others" :key="c.id">
          <input v-model="ids" type="checkbox" :value="c.id" />
          {{ c.gist || c.category_label }}
          <span v-if="c.secret" class="tag late">保密</span>
          <span class="soft">
            {{ c.building }} {{ day(c.filed_at) }} {{ CODES.complaint_status[c.status] }} {{ c.number }}
          </span>
        </label>
      </div>
      <p v-if="ticked.some((c) => c.secret)">
        保密件并入后，办理单位就能看到它的对外文字。还没有看过的，请先打开那一件，看一遍再并入。
      </p>
      <label v-if="ticked.length">
        保留哪一件，其余并入它
        <select v-model="keptId">
          <option :value="props.case.id">本件（{{ CODES.complaint_status[props.case.status] }}）</option>
          <option v-for="c in ticked" :key="c.id" :value="c.id">
            {{ c.gist || c.category_label }} {{ c.number }}（{{ CODES.complaint_status[c.status] }}）
          </option>
        </select>
      </label>
      <p v-if="others.length">{{ stepWords('absorb').effect }}</p>
    </LoadState>
    <div role="status">
      <p v-for="result in results" :key="result.text" :class="{ late: !result.isMerged }">{{ result.text }}</p>
    </div>
    <p class="ends">
      <button type="button" @click="emit('close')">{{ results.length ? '关闭' : '返回' }}</button>
      <button v-if="!isFinished" class="go" :disabled="merge.busy.value || !ticked.length">
        合并{{ ticked.length ? `这 ${ticked.length + 1} 件` : '' }}
      </button>
    </p>
  </form>
</template>

<style scoped>
.step {
  display: grid;
  gap: 10px;
  padding: 12px 16px;
  border-radius: var(--radius);
  background: var(--wait-soft);
}
.ticks {
  grid-template-columns: minmax(0, 1fr);
  margin: 0;
}
</style>
