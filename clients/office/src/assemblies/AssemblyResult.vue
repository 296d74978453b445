<script setup lang="ts">
import { computed, ref } from 'vue'
import type { Schema } from '../api/client'
import ResultVerdict from '../motions/ResultVerdict.vue'
import { talliesOf, type Tally } from '../motions/tally'
import ModalDialog from '../parts/ModalDialog.vue'
import { area, count } from '../words'
import { questionsOf } from './draft'
import NextSteps from './NextSteps.vue'
import OptionVotes from './OptionVotes.vue'
import { hasOptions, numbered } from './questions'
import { verdictOf, withStanding } from './result'

// The sealed result of an assembly, or of a single motion with options.
const props = defineProps<{ motion: Schema['StaffMotionBody']; tally: Tally }>()
defineEmits<{ changed: [] }>()

const rows = computed(() =>
  questionsOf(props.motion).map((question, i, all) => {
    const tally = talliesOf(props.tally)[i]!
    const winner = question.method === 'choose_one' ? withStanding(tally, 'elected')[0] : undefined
    return {
      question,
      tally,
      title: numbered(question.title, i, all.length),
      agree: hasOptions(question) ? winner : tally.agree,
    }
  }),
)
// Elections first: they are what most people ask about.
const contests = computed(() =>
  ['election', 'choose_one'].flatMap((method) => rows.value.filter((row) => row.question.method === method)),
)
const detailed = ref<(typeof rows.value)[number]>()
</script>

<template>
  <div class="stack">
    <section class="card">
      <h2>
        表决结果 <small>名册 {{ count(tally.roll.heads) }} 户，{{ area(tally.roll.area_m2) }} ㎡</small>
      </h2>
      <p v-if="tally.records_altered" class="told late">
        数据库中的名册或表决票在封存后被改动过。所列数字取自签署的结果。
      </p>
      <table class="t tight cards">
        <thead>
          <tr>
            <th>议题</th>
            <th class="n">参与（户）</th>
            <th class="n">面积（㎡）</th>
            <th class="n">同意（户）</th>
            <th class="n">面积（㎡）</th>
            <th>结果</th>
            <td />
          </tr>
        </thead>
        <tbody>
          <tr v-for="row in rows" :key="row.question.id">
            <td>{{ row.title }}</td>
            <td class="n" data-label="参与（户）">{{ count(row.tally.participating.heads) }}</td>
            <td class="n" data-label="面积（㎡）">{{ area(row.tally.participating.area_m2) }}</td>
            <td class="n" data-label="同意（户）">{{ row.agree ? count(row.agree.heads) : '—' }}</td>
            <td class="n" data-label="面积（㎡）">{{ row.agree ? area(row.agree.area_m2) : '—' }}</td>
            <td class="verdict" :class="row.tally.caveat ?? row.tally.outcome">
              {{ verdictOf(row.question, row.tally) }}
            </td>
            <td class="n">
              <button class="link" :aria-label="'明细：' + row.title" @click="detailed = row">明细</button>
            </td>
          </tr>
        </tbody>
      </table>
    </section>
    <OptionVotes
      v-for="row in contests"
      :key="row.question.id"
      :title="row.title"
      :question="row.question"
      :tally="row.tally"
      @changed="$emit('changed')"
    />
    <NextSteps :motion="motion" :rows="rows.filter((row) => !row.tally.caveat)" />
  </div>
  <ModalDialog v-if="detailed" class="details" :title="detailed.title" @close="detailed = undefined">
    <ResultVerdict :tally="detailed.tally" :verdict="verdictOf(detailed.question, detailed.tally)" />
    <p class="ends"><button @click="detailed = undefined">关闭</button></p>
  </ModalDialog>
</template>

<style scoped>
.stack > .card {
  padding: 0;
  border: 0;
  box-shadow: none;
}
.verdict {
  min-width: 7em;
  font-weight: 600;
}
.passed {
  color: var(--brand);
}
.undetermined,
.partly_elected {
  color: var(--wait);
}
dialog.details {
  width: min(760px, calc(100vw - 40px));
}
@media screen and (max-width: 600px) {
  .cards tr {
    grid-template-columns: 1fr 1fr;
  }
  .cards td:first-child {
    grid-column: 1 / -1;
    font-weight: 600;
  }
}
</style>
