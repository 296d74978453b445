<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import { proposeDays } from '../notices/kinds'
import ActionNote from '../parts/ActionNote.vue'
import AudienceSize from '../parts/AudienceSize.vue'
import FormDialog from '../parts/FormDialog.vue'
import { dateOf, fullDay } from '../words'
import type { Scheme } from './scheme'

// Publishes a scheme's version and begins its publicity period, in one request.
const props = defineProps<{ scheme: Scheme }>()
const emit = defineEmits<{ close: []; published: [] }>()
const SUBJECT = 'renovation_scheme'

const terms = useQuery(async () => (await want(api.GET('/api/v1/staff/publicity-terms'))).items)
const least = computed(() => terms.data.value?.find((term) => term.subject === SUBJECT)?.least_days)
const days = ref<number>()
watch(terms.data, (all) => (days.value ??= proposeDays(all ?? [], SUBJECT)))
const end = useQuery(async () => {
  if (!days.value || days.value < 1) return undefined
  const query = { from: dateOf(), days: days.value }
  return want(api.GET('/api/v1/staff/calendar/publicity-end', { params: { query } }))
})
const needsReview = computed(() => props.scheme.publicity?.needs_review)

async function publish() {
  const params = { path: { id: props.scheme.id } }
  const body = { publicity_days: days.value }
  await want(api.POST('/api/v1/staff/schemes/{id}/publish', { params, body }))
  emit('published')
}
</script>

<template>
  <FormDialog :title="`公布并公示《${scheme.title}》？`" deed="确认发布" :run="publish" @close="$emit('close')">
    <AudienceSize :audience="scheme.scope" />
    <label>公示天数<input v-model.number="days" type="number" :min="least" max="366" required /></label>
    <p v-if="needsReview" class="w told">方案现在公布。公示存为草稿，由另一位同事审核并发布后起算。</p>
    <p v-else-if="end.data.value" class="w">
      公示到 <b>{{ fullDay(end.data.value.date) }} 24:00</b> 期满{{ end.data.value.provisional ? '（暂定）' : '' }}。
    </p>
    <ActionNote class="w" :refused="terms.failed.value ?? end.failed.value" />
    <div class="w content" tabindex="0" role="group" aria-label="发布内容">
      <b>{{ scheme.publicity?.title }}</b>
      <p>{{ scheme.publicity?.text.replace(/\n+(# )?/g, '\n') }}</p>
    </div>
    <p class="w hint">这一版公布后不再更改；要改，须编制新版本并重新公示。</p>
  </FormDialog>
</template>

<style scoped>
.content {
  max-height: 40vh;
  padding: 8px 12px;
  overflow-y: auto;
  border: 1px solid var(--line);
  overflow-wrap: anywhere;
  white-space: pre-line;
}
</style>
