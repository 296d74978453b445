<script setup lang="ts">
import { computed } from 'vue'
import type { Schema } from '../api/client'
import { saveBlob } from '../api/files'
import { questionsOf } from '../assemblies/draft'
import { fullDay } from '../words'

// Why a vote's decisions do not stand, and what they replace. It stands before everything else on the page.
const props = defineProps<{ motion: Schema['StaffMotionBody'] }>()
const questions = computed(() => questionsOf(props.motion))
const inDoubt = computed(() => (props.motion.annulled ? [props.motion] : questions.value.filter((q) => q.caveat)))
const replacing = computed(() => questions.value.filter((q) => q.replaces && !q.annulled))
const nameOf = (q: { id: string; title: string }) => (q.id === props.motion.id ? '' : `议题“${q.title}”`)

function saveRecord(record: unknown, title: string): void {
  saveBlob(new Blob([JSON.stringify(record, null, 2)], { type: 'application/json' }), title + '撤销记录.json')
}
</script>

<template>
  <p v-for="q in inDoubt" :key="q.id" class="told">
    <b>{{ nameOf(q) }}{{ q.caveat_text }}</b>
    {{ q.ended ? '不再' : '暂不' }}作为办理依据，原计票结果留存备查。
    <button v-if="q.annulled" class="link" @click="saveRecord(q.annulled, q.title)">下载撤销记录</button>
    <RouterLink v-else-if="q.replaced_by" :to="'/motions/' + q.replaced_by">查看新的决定</RouterLink>
  </p>
  <p v-if="motion.superseded_by" class="told">
    <b>以{{ fullDay(motion.superseded_by.sealed_at) }}封存的征询为准：</b>
    <RouterLink :to="'/motions/' + motion.superseded_by.id">{{ motion.superseded_by.title }}</RouterLink>
  </p>
  <p v-if="motion.other_matter" class="hint">这次征询属于另一事项，不取代其他征询，也不作为改造项目的依据。</p>
  <p v-for="q in replacing" :key="q.id" class="hint">
    {{ nameOf(q) }}表决票载明：通过即取代<RouterLink :to="'/motions/' + q.replaces">原决定</RouterLink>。
  </p>
</template>

<style scoped>
p {
  margin-bottom: 12px;
}
p a {
  text-decoration: underline;
}
</style>
