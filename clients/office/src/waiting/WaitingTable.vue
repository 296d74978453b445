<script setup lang="ts">
import { computed, reactive } from 'vue'
import { count } from '../words'
import AnswerCells from './AnswerCells.vue'
import { claimOf, countHomes, nameAnswer, type Answer } from './answers'

// The waiting answers in their three groups, with their ticks.
const props = defineProps<{ answers: Answer[]; isBusy: boolean }>()
defineEmits<{ refuse: [answer: Answer] }>()
const COLUMNS = ['小区', '门牌', '居民填的', '电话', '名册上的房主', '核对情况']
const GROUPS = [
  { code: 'look', title: '请您看一下', hint: '没问题就勾上，不勾的先留着' },
  { code: 'unconfirmed', title: '没法比对', hint: '只是名册上姓名没有或不全，或者电话没经微信确认，可以一起勾上' },
  { code: 'ticked', title: '已经勾好', hint: '' },
]
const groups = computed(() => {
  const all = GROUPS.map((group) => ({ ...group, rows: props.answers.filter((row) => row.group === group.code) }))
  return all.filter((group) => group.rows.length)
})

const ownTicks = reactive(new Map<string, boolean>()) // they outlast a reload, and go before the server's proposal
const isTicked = (answer: Answer): boolean => answer.can_accept && (ownTicks.get(answer.id) ?? answer.proposed)
defineExpose({ ticked: computed(() => props.answers.filter(isTicked)) })

/** A home takes one answer, so a tick takes that of a rival away. */
function toggle(rows: Answer[]): void {
  const isOn = !rows.every(isTicked)
  const claims = new Set(rows.map(claimOf))
  for (const other of props.answers) if (claims.has(claimOf(other))) ownTicks.set(other.id, false)
  for (const row of rows) ownTicks.set(row.id, isOn)
}

const isAnswered = (answer: Answer): boolean => answer.reasons.some(({ code }) => code === 'home_has_answered')
const isOffRoll = (answer: Answer): boolean => answer.reasons.some(({ code }) => code === 'not_on_roll')

function linkToEarlier(answer: Answer): string {
  if (answer.motion_id) return `/motions/${answer.motion_id}?do=enter_papers`
  return `/surveys/${answer.survey_id}/doors?q=${encodeURIComponent(answer.estate + answer.label)}`
}
</script>

<template>
  <section class="card answers">
    <table class="t cards">
      <thead>
        <tr>
          <th v-for="name in COLUMNS" :key="name">{{ name }}</th>
          <td class="n" />
        </tr>
      </thead>
      <tbody v-for="{ code, title, hint, rows } in groups" :key="code" :data-group="code">
        <tr>
          <td colspan="7">
            <input
              v-if="code === 'unconfirmed'"
              type="checkbox"
              aria-label="一起勾上"
              :checked="rows.every(isTicked)"
              :disabled="isBusy"
              @change="toggle(rows)"
            />
            <strong class="group">{{ count(countHomes(rows)) }} 户{{ title }}</strong>
            <small class="soft">{{ hint }}</small>
          </td>
        </tr>
        <tr v-for="answer in rows" :key="answer.id" :class="{ chosen: isTicked(answer) }">
          <AnswerCells :answer="answer">
            <input
              type="checkbox"
              :aria-label="nameAnswer(answer)"
              :checked="isTicked(answer)"
              :disabled="!answer.can_accept || isBusy"
              @change="toggle([answer])"
            />
          </AnswerCells>
          <td class="findings">
            <p v-for="reason in answer.reasons" :key="reason.code" class="amber">{{ reason.message }}</p>
            <span v-if="!answer.reasons.length" class="soft">对得上</span>
            <small v-if="isOffRoll(answer)" class="soft">这一份不能计入，请点“不计入”；名册有误的，先更正名册。</small>
            <small v-if="isAnswered(answer)" class="soft">
              请向这户问清。原来的才是业主的意思，就点“不计入”；否则{{ answer.survey_id ? '截止前可' : '先'
              }}<RouterLink :to="linkToEarlier(answer)">撤回原来的</RouterLink
              >（您自己计入的，要请同事撤回），再来勾上。
            </small>
          </td>
          <td class="n">
            <button v-if="!isTicked(answer)" :disabled="isBusy" @click="$emit('refuse', answer)">不计入</button>
          </td>
        </tr>
      </tbody>
    </table>
  </section>
</template>

<style scoped>
.chosen {
  background: #f1f7f6;
}
.group {
  margin-right: 10px;
  font-size: 16px;
}
small {
  font-size: 13px;
}
small a {
  text-decoration: underline;
}
input {
  width: 18px;
  height: 18px;
  margin: 0 14px 0 0;
  vertical-align: -4px;
  accent-color: var(--brand);
}
@media (min-width: 601px) {
  .answers {
    padding: 4px 0 0;
    overflow-x: auto;
  }
  .t :deep(td) {
    padding-top: 7px;
    padding-bottom: 7px;
  }
  .t :deep(td:first-child) {
    padding-left: 20px;
  }
  .t th:first-child {
    padding-left: 52px;
  }
  .t td.n {
    width: 90px;
    padding: 0 20px 0 0;
  }
  tbody + tbody {
    border-top: 1px solid var(--line);
  }
  .findings {
    width: 23%;
  }
  button {
    padding: 2px 12px;
  }
}
</style>
