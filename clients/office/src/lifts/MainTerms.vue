<script setup lang="ts">
import { computed, ref } from 'vue'
import { isSame } from '../drafts/edits'
import { shortYuan } from '../funds/till'
import HundredthsInput from '../parts/HundredthsInput.vue'
import { CODES } from '../words'
import { hasSubsidy, needsAdvancer, type Table } from './draft'
import { ADVANCERS, copyOf, usesFloors, weighsFloors } from './terms'
import type { Form, Plan, Sharing, Terms } from './terms'

// The five things that every plan says. `more` asks for 更多设置, where a chosen sharing gets its numbers.
const props = defineProps<{ terms: Terms; tables: Table[]; stored?: Plan; result?: Plan }>()
const emit = defineEmits<{ more: [] }>()
const form = defineModel<Form>({ required: true })

const WAN = 1_000_000 // fen
function sayWan(fen = 0): string {
  if (fen < WAN) return ''
  return `${fen % (WAN / 100) ? '约 ' : ''}${Number((fen / WAN).toFixed(2))} 万元，`
}
const subsidy = computed({
  get: () => (form.value.subsidy.mode === 'fixed' && form.value.subsidy.amount_fen) || undefined,
  set: (amount_fen) => (form.value.subsidy = { ...form.value.subsidy, mode: 'fixed', amount_fen }),
})
const mustAnswer = computed(() => needsAdvancer(props.terms, props.stored))

const hasPickedMode = ref(false) // so that the list stays on the mode, although its numbers are still a table's
const table = computed(() =>
  hasPickedMode.value ? undefined : props.tables.find((each) => isSame(each.sharing, form.value.sharing)),
)
const sharing = computed({
  get: () => (form.value.isSharingChosen ? (table.value ?? form.value.sharing.mode) : undefined),
  set: (choice) => choice && choose(choice),
})

function choose(choice: Table | Sharing['mode']): void {
  form.value.isSharingChosen = true
  hasPickedMode.value = typeof choice === 'string'
  if (typeof choice !== 'string') {
    form.value.sharing = copyOf(choice.sharing)
    return
  }
  const { coefficients, percent_bp } = form.value.sharing
  form.value.sharing = {
    mode: choice,
    ...(weighsFloors({ mode: choice }) && { coefficients }),
    ...(choice === 'percent_by_floor' && { percent_bp }),
  }
  if (choice === 'fixed' || usesFloors(form.value.sharing)) emit('more')
}
</script>

<template>
  <div class="both">
    <div class="amount">
      <label>
        总价
        <input v-if="form.cost_items.length" :value="shortYuan(terms.cost_fen)" aria-label="总价（元）" readonly />
        <HundredthsInput
          v-else
          :model-value="form.cost_fen || undefined"
          unit="元"
          aria-label="总价（元）"
          @update:model-value="form.cost_fen = $event ?? 0"
        />
      </label>
      <small>{{ form.cost_items.length ? '费用明细的合计，' : sayWan(form.cost_fen) }}不含补偿</small>
    </div>
    <div class="amount">
      <label>
        补贴
        <input
          v-if="form.subsidy.mode === 'percent'"
          :value="result && shortYuan(result.subsidy_fen)"
          aria-label="补贴（元）"
          readonly
        />
        <HundredthsInput v-else v-model="subsidy" unit="元" aria-label="补贴（元）" placeholder="没有就不填" />
      </label>
      <small>{{ form.subsidy.mode === 'percent' ? '按比例算，' : sayWan(subsidy) }}装好登记后才发</small>
    </div>
  </div>
  <fieldset v-if="hasSubsidy(terms)">
    <legend>补贴到账前谁垫</legend>
    <div class="both">
      <label v-for="(each, code) in ADVANCERS" :key="code" class="advancer" :class="{ on: form.advanced_by === code }">
        <span>
          {{ each.name }}
          <input v-model="form.advanced_by" type="radio" name="advancer" :value="code" :required="mustAnswer" />
        </span>
        <small>{{ each.effect }}</small>
      </label>
    </div>
    <small v-if="!mustAnswer">
      原方案没有写，可以不选；选了就是新的一版。
      <button v-if="form.advanced_by" type="button" class="link" @click="form.advanced_by = undefined">仍然不写</button>
    </small>
  </fieldset>
  <div>
    <label>
      分摊办法
      <select v-model="sharing" required>
        <option :value="undefined" disabled>请选择</option>
        <optgroup v-if="tables.length" label="常用系数表">
          <option v-for="(each, i) in tables" :key="i" :value="each">{{ each.name }}</option>
        </optgroup>
        <optgroup label="其他办法">
          <option v-for="(words, mode) in CODES.share_mode" :key="mode" :value="mode">{{ words }}</option>
        </optgroup>
      </select>
    </label>
    <small>系数表仅供协商参考；各户另有商定的，可以换</small>
  </div>
  <div>
    <label>电梯位置<input v-model="form.works.place" maxlength="200" /></label>
    <small>业主在手机上看到的就是这句话</small>
  </div>
</template>

<style scoped>
fieldset {
  min-width: 0;
  margin: 0;
  padding: 0;
  border: 0;
}
label,
legend {
  padding: 0;
  color: var(--ink);
  font-size: 14px;
  font-weight: 600;
}
legend {
  margin-bottom: 5px;
}
label > :deep(input),
label > select {
  height: 44px;
  margin-top: 5px;
  padding: 0 12px;
  font-size: 15px;
  font-weight: 400;
}
small {
  display: block;
  margin-top: 4px;
  color: var(--ink-2);
  font-size: 13px;
  font-weight: 400;
}
.both {
  display: grid;
  grid-template-columns: 1fr 1fr;
  gap: 12px;
}
.amount {
  position: relative;
}
.amount::after {
  position: absolute;
  top: 39px;
  right: 12px;
  color: var(--ink-2);
  font-size: 13px;
  content: '元';
}
.amount label > :deep(input) {
  padding-right: 30px;
  font-size: 20px;
  font-weight: 600;
}
.amount :deep(input::placeholder) {
  font-size: 14px;
  font-weight: 400;
}
.amount [readonly] {
  background: var(--ground);
}
.advancer {
  padding: 10px 12px;
  border: 1px solid var(--none);
  border-radius: 8px;
  font-size: 15px;
  cursor: pointer;
}
.advancer.on {
  border-color: var(--brand);
  background: var(--brand-soft);
  box-shadow: inset 0 0 0 1px var(--brand);
}
.advancer span {
  display: flex;
  align-items: center;
  justify-content: space-between;
}
.advancer input {
  width: 18px;
  height: 18px;
  margin: 0;
  accent-color: var(--brand);
}
.advancer small {
  margin-top: 2px;
}
</style>
