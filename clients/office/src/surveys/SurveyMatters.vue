<script setup lang="ts">
import { computed } from 'vue'
import DoubtList from '../doubts/DoubtList.vue'
import { mayHandleDoubts } from '../doubts/doubts'
import { mayDecideAnswers } from '../waiting/answers'
import { hasResult, type Survey } from './survey'

// What the consent of a survey waits for, each with its way out.
const props = defineProps<{ survey: Survey }>()
defineEmits<{ changed: [] }>()

const mayHaveDoubts = computed(
  () => props.survey.status !== 'draft' && !props.survey.anonymous && props.survey.questions.some((q) => q.consent),
)
</script>

<template>
  <section v-if="survey.open_matters?.length" class="card note survey-matters" aria-label="没办完的事项">
    <h2>办完这些，{{ hasResult(survey) ? '改造意愿才有结论' : '才能出结果' }}</h2>
    <p v-for="matter in survey.open_matters" :key="matter.code">
      {{ matter.message }}。
      <template v-if="matter.code !== 'answers_waiting'">{{
        mayHandleDoubts() ? '在下面的“待核实”里办理。' : '由社区或街道核实。'
      }}</template>
      <RouterLink v-else-if="mayDecideAnswers()" :to="`/waiting-answers?survey=${survey.id}`">去核对</RouterLink>
      <template v-else>由社区核对。</template>
    </p>
  </section>
  <DoubtList v-if="mayHaveDoubts" :survey-id="survey.id" @changed="$emit('changed')" />
</template>

<style scoped>
.survey-matters {
  margin-bottom: 14px;
}
a {
  font-weight: 600;
  text-decoration: underline;
}
</style>
