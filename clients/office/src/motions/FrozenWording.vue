<script setup lang="ts">
import type { Schema } from '../api/client'
import { seenBody } from '../drafts/versions'
import { CODES } from '../words'
import { ratioWords } from './ratios'

// What publishing freezes, as the server stores it under the version that is sent along.
const props = defineProps<{ id: string }>()
const motion = seenBody<Schema['StaffMotionBody']>(props.id)!
const isAssembly = motion.method === 'assembly'
const questions = isAssembly ? motion.motions! : [motion]
const wordingOf = (q: (typeof questions)[number]) =>
  [...[q.question, q.summary, q.replaces_text].filter((part) => part && !q.text.includes(part)), q.text].join('\n')
</script>

<template>
  <section class="frozen" aria-label="将要发布的内容" tabindex="0">
    <p class="soft">
      范围：{{ motion.scope.label }}；召集人：{{ motion.convener }}；{{
        motion.kind === 'willingness' ? '交表地点' : '票箱'
      }}：{{ motion.ballot_box }}
    </p>
    <p v-if="motion.kind === 'willingness'" class="soft">
      参与比例 {{ ratioWords(motion.rule.quorum) }}，同意比例 {{ ratioWords(motion.rule.approval) }}
    </p>
    <p v-if="motion.include_uses.length" class="soft">
      名册另计入：{{ motion.include_uses.map((use) => CODES.use[use]).join('、') }}
    </p>
    <div v-for="(q, i) in questions" :key="q.id">
      <b v-if="isAssembly">{{ i + 1 }}. {{ q.title }}</b>
      <p class="wording" v-text="wordingOf(q)" />
      <p v-if="q.options?.length">
        {{ q.method === 'election' ? `应选 ${q.seats} 人` : '选项' }}：{{ q.options.map((o) => o.label).join('、') }}
      </p>
      <p v-if="q.file_ids?.length" class="soft">附件 {{ q.file_ids.length }} 份</p>
    </div>
    <p v-if="motion.items?.length">可选项目：{{ motion.items.map((item) => item.label).join('、') }}</p>
    <p v-if="motion.survey_id" class="soft">所附问卷一并发布。</p>
  </section>
</template>

<style scoped>
.frozen {
  display: grid;
  gap: 8px;
  max-height: 200px;
  margin: 10px 0;
  padding: 10px 14px;
  overflow: auto;
  border: 1px solid var(--line);
  border-radius: var(--radius);
}
.wording {
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
</style>
