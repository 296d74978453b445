<script setup lang="ts">
import { ref } from 'vue'
import { api, want, type Schema } from '../api/client'
import { session } from '../api/session'
import CorrectButton from '../corrections/CorrectButton.vue'
import FormDialog from '../parts/FormDialog.vue'
import { day } from '../words'
import HandItems from './HandItems.vue'
import { describeIndicator, explainNoScore, listMeasured } from './scores'

// How the points of one unit come about, and what was said against them.
const props = defineProps<{ period: string; line: Schema['StaffAssessedBody']; conducts: boolean; hidePoints: boolean; isOver: boolean; frozen: boolean }>()
const emit = defineEmits<{ changed: [] }>()
const path = { period: props.period }
const asked = ref<'' | 'points' | 'objection' | 'answer'>('')
const handItems = ref<InstanceType<typeof HandItems>>()
const points = ref(0)
const words = ref('')
const upheld = ref<boolean | ''>('')
const mayObject = session.member!.rights.includes('assessments.object')

async function givePoints() {
  const { kind, code } = props.line.unit
  await want(api.POST('/api/v1/staff/assessments/{period}/items', { params: { path }, body: { unit: { kind, code }, points: points.value, reason: words.value } }))
  await handItems.value?.refresh()
  emit('changed')
}
async function object() {
  await want(api.POST('/api/v1/staff/assessments/{period}/objection', { params: { path }, body: { text: words.value } }))
  emit('changed')
}
async function answer() {
  const params = { path: { ...path, objection_id: props.line.objection!.id } }
  await want(api.POST('/api/v1/staff/assessments/{period}/objections/{objection_id}/answer', { params, body: { text: words.value, upheld: upheld.value === true } }))
  emit('changed')
}
function ask(what: typeof asked.value) {
  words.value = ''
  upheld.value = ''
  asked.value = what
}
const typed = { words, upheld }
</script>

<template>
  <section class="card">
    <h2>{{ line.unit.name }} <small>{{ hidePoints && listMeasured(line).length ? '各项指标' : line.measured_weight ? `${line.score.toFixed(2)} 分的计分明细，有数据的指标满分 ${line.measured_weight} 分` : explainNoScore(line) }}</small></h2>
    <table class="t tight">
      <tbody>
        <tr v-for="i in listMeasured(line).length ? line.indicators : []" :key="i.code">
          <td>{{ i.label }}<br /><small class="soft">{{ i.evidence.no_data ? (hidePoints ? '这一期没有' : '这一期没有，不算分') : `${i.evidence.numerator_is} ${i.evidence.numerator} / ${i.evidence.denominator_is} ${i.evidence.denominator}` }}<template v-if="i.evidence.note"><br />{{ i.evidence.note }}</template></small></td>
          <td class="n">{{ describeIndicator(i, hidePoints) }}</td>
        </tr>
        <tr v-for="item in conducts && !frozen ? [] : line.items" :key="item.reason + item.points"><td>{{ item.reason }}</td><td class="n">{{ item.points > 0 ? '加' : '减' }} {{ Math.abs(item.points) }} 分</td></tr>
      </tbody>
    </table>
    <HandItems v-if="conducts && !hidePoints" ref="handItems" :period="period" :unit="line.unit" @changed="$emit('changed')" />
    <div v-if="line.objection" class="told">
      {{ day(line.objection.at) }}提出异议：{{ line.objection.text }}
      <p v-if="line.objection.answered_at">{{ line.objection.upheld ? '异议成立' : '异议不成立' }}：{{ line.objection.answer }}
        <CorrectButton v-if="conducts" :id="line.objection.id" of="assessment-objections" name="结论" @corrected="$emit('changed')" /></p>
    </div>
    <p class="ends">
      <button v-if="conducts && line.objection && !line.objection.answered_at" class="go" @click="ask('answer')">答复异议</button>
      <button v-if="conducts && !hidePoints" @click="ask('points')">加分、减分</button>
      <button v-if="mayObject && isOver && !line.objection" @click="ask('objection')">提出异议</button>
    </p>
    <FormDialog v-if="asked === 'points'" :title="'加分、减分：' + line.unit.name" deed="保存" :run="givePoints" @close="asked = ''">
      <label>分数，减分写负数<input v-model.number="points" type="number" step="0.01" required /></label>
      <label class="w">理由，被考核的单位会看到<input v-model="words" required maxlength="500" /></label>
    </FormDialog>
    <FormDialog v-if="asked === 'objection'" title="提出异议" deed="提出" :keep="typed" :keep-for="period + line.unit.code" :run="object" @close="asked = ''">
      <label class="w">异议内容<textarea v-model="words" rows="3" required maxlength="1000" /></label>
      <p class="hint w">每一期只能提一次。</p>
    </FormDialog>
    <FormDialog v-if="asked === 'answer'" title="答复异议" deed="答复" :keep="typed" :keep-for="period + line.unit.code" :run="answer" @close="asked = ''">
      <label>异议<select v-model="upheld" required><option value="" disabled>请选择</option><option :value="true">成立</option><option :value="false">不成立</option></select></label>
      <label class="w">答复<textarea v-model="words" rows="3" required maxlength="1000" /></label>
    </FormDialog>
  </section>
</template>

<style scoped>
.told { margin-top: 12px; }
</style>
