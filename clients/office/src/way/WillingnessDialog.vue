<script setup lang="ts">
import { ref } from 'vue'
import { useRouter } from 'vue-router'
import { api, want } from '../api/client'
import { newDraft, setMatter, wordingOf } from '../motions/draft'
import FormDialog from '../parts/FormDialog.vue'
import { CONSENT_RULE } from '../surveys/consent'
import { attachWishes } from '../surveys/wishes'

// The one place where willingness is asked: by a vote, by a vote with the questionnaire, or by the questionnaire.
const props = defineProps<{ id: string; name: string }>()
defineEmits<{ close: [] }>()
const router = useRouter()
const FORMS = {
  vote: ['只问是否同意改造', '每户答一道题，封存后出具结果。'],
  both: ['问是否同意，并附调查问卷', '同一张表上再问想改什么、愿不愿出资，供编制方案时参考。'],
  survey: ['只做入户问卷', '不出具征询结果；' + CONSENT_RULE],
}
const form = ref<keyof typeof FORMS>()
let motionId = '' // so that a second try drafts no second vote

async function draftVoteWithQuestionnaire(): Promise<string> {
  const draft = { ...newDraft(), scope: { type: 'estate' as const, id: props.id } }
  setMatter(draft, 'willingness', props.name)
  motionId ||= (await want(api.POST('/api/v1/staff/motions', { body: { ...draft, text: wordingOf(draft) } }))).id
  await attachWishes(motionId, draft)
  return `/motions/${motionId}/draft`
}

async function begin(): Promise<void> {
  if (form.value === 'vote') await router.push(`/motions/new?estate=${props.id}&kind=willingness`)
  else if (form.value === 'survey') await router.push(`/surveys/new?estate=${props.id}&template=willingness`)
  else await router.push(await draftVoteWithQuestionnaire())
}
</script>

<template>
  <FormDialog title="征询改造意愿" deed="起草" :run="begin" @close="$emit('close')">
    <label v-for="([words, hint], code) in FORMS" :key="code" class="w choice">
      <input v-model="form" type="radio" name="form" :value="code" required />
      <span
        ><b>{{ words }}</b
        ><br />{{ hint }}</span
      >
    </label>
  </FormDialog>
</template>

<style scoped>
.choice {
  display: flex;
  gap: 10px;
}
.choice input {
  width: auto;
  align-self: flex-start;
  margin-top: 5px;
}
.choice b {
  font-size: 14px;
  color: var(--ink);
}
</style>
