<script setup lang="ts">
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import LoadState from '../parts/LoadState.vue'
import PageHead from '../parts/PageHead.vue'
import RollQuestions from './RollQuestions.vue'

// An estate's open questions of the roll, and the answers, which can be changed for later votes.
const props = defineProps<{ id: string }>()
const { data, failed, refresh } = useQuery(() =>
  want(api.GET('/api/v1/staff/estates/{id}/roll-answers', { params: { path: { id: props.id } } })),
)
</script>

<template>
  <LoadState :data="data" :failed="failed" thing="这个小区" @again="refresh">
    <PageHead title="名册确认" :estate-id="id" />
    <div v-if="data" class="stack">
      <section class="card" aria-label="待确认">
        <h2>待确认<small>确认之后，才能发布涉及这些房屋的业主表决</small></h2>
        <p v-if="!data.questions.length" class="soft">没有要确认的。</p>
        <RollQuestions :estate="id" :questions="data.questions" :recheck="refresh" />
      </section>
      <section class="card" aria-label="已确认">
        <h2>已确认</h2>
        <p v-if="!data.answers.length" class="soft">还没有确认过。</p>
        <RollQuestions :estate="id" :questions="data.answers" :recheck="refresh" />
      </section>
    </div>
  </LoadState>
</template>
