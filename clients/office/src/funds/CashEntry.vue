<script setup lang="ts">
import { computed, nextTick, ref, watch } from 'vue'
import ActionNote from '../parts/ActionNote.vue'
import DateField from '../parts/DateField.vue'
import FileField from '../parts/FileField.vue'
import HundredthsInput from '../parts/HundredthsInput.vue'
import LineIcon from '../parts/LineIcon.vue'
import { dateOf, fullDay } from '../words'
import { SOURCES, type Source } from './purpose'
import { shortYuan, type Due, type Till } from './till'
import type { Voucher } from './twins'
import { useCashEntry } from './useCashEntry'

// A home's payment, typed without the mouse: the door, Enter, and Enter again for the sum that is still open.
const props = defineProps<{ till: Till; isPrimary?: boolean }>()
const emit = defineEmits<{ changed: []; chosen: [propertyId?: string] }>()
const MOST_CHOICES = 8
const entry = useCashEntry(props.till)
const { form, day, due, choices, corrected, entered, isConfirmed, open, excess, mayExceed, search, saving } = entry
const { isRoundedUp } = entry
const isDoubtful = computed((): boolean => excess.value > 0 && !isRoundedUp.value)
const LIFT_LIMIT = '只有用现金、转账交的分摊款可以多收。'
const doorField = ref<HTMLInputElement>()
const amountLabel = ref<HTMLElement>()
const isDating = ref(false)
const showsMore = ref(false)
const lacksAmount = ref(false)
const refused = computed(() => saving.refused.value ?? search.refused.value)
let lastSearch: Promise<unknown> = Promise.resolve()
let lastSave: Promise<unknown> = Promise.resolve()

watch(due, (now) => emit('chosen', now?.propertyId))
watch([due, () => form.amount], () => (lacksAmount.value = false))

const dueWords = computed((): string => {
  if (!open.value) return due.value?.asked ? '没有要交的了' : '不用交'
  return `${open.value === due.value?.asked ? '应出' : '还差'} ${shortYuan(open.value)} 元`
})

function describeChoice(choice: Due): string {
  if (!choice.isCertain) return choice.label
  return `${choice.label} ${choice.isGift ? '捐款' : '分摊款'} ${shortYuan(choice.asked)} 元`
}

function select(field?: HTMLInputElement | null): void {
  field?.focus()
  field?.select()
}

async function selectAmount(): Promise<void> {
  await nextTick()
  await nextTick() // the field shows its value a tick after the form has it
  select(amountLabel.value?.querySelector('input'))
}

function findHome(pledgeId?: string): Promise<unknown> {
  if (!due.value && form.door.trim() && !search.busy.value && !saving.busy.value) lastSearch = search.run(pledgeId)
  return lastSearch
}

async function showHome(pledgeId?: string): Promise<void> {
  await lastSave
  await findHome(pledgeId)
  if (due.value) await selectAmount()
  else if (choices.value || !form.door) select(doorField.value)
}

/** Enter finds the home, and enters the payment only once its sum is on the screen. */
async function submit(): Promise<void> {
  if (!due.value) return showHome()
  if (saving.busy.value) return
  lacksAmount.value = !form.amount
  if (!form.amount || (isDoubtful.value && !isConfirmed.value)) return selectAmount()
  select(doorField.value)
  lastSave = saving.run()
  await lastSave
  if (saving.refused.value) await selectAmount()
  emit('changed') // also after a lost answer, so that the list shows whether it arrived
}

async function choose(choice: Due): Promise<void> {
  entry.choose(choice)
  await selectAmount()
}

async function takeOpenSum(): Promise<void> {
  form.amount = open.value
  await selectAmount()
}

/** Begins a new payment, with the door of a home if one is given. */
async function begin(door = '', pledgeId?: string): Promise<void> {
  await Promise.all([lastSave, lastSearch])
  entry.clear()
  form.door = door
  await showHome(pledgeId)
}

async function correct(voucher: Voucher): Promise<void> {
  await Promise.all([lastSave, lastSearch])
  entry.correct(voucher)
  if (voucher.note || voucher.details?.file_ids.length) showsMore.value = true
  await showHome(voucher.pledge_id)
}

function toggleDating(): void {
  isDating.value = !isDating.value && !day.value
  day.value = isDating.value ? dateOf() : ''
}

defineExpose({ begin, correct, refused })
</script>

<template>
  <form
    class="card cash-entry"
    aria-label="登记交款"
    autocomplete="off"
    @submit.prevent="submit"
    @keydown.enter="$event.repeat && $event.preventDefault()"
  >
    <div class="head">
      <h2 v-if="corrected || !$slots.title"><LineIcon name="banknote" />{{ corrected ? '改一笔交款' : '登记交款' }}</h2>
      <slot v-else name="title" />
      <small :class="day && day !== dateOf() ? 'amber' : 'soft'">{{ day ? fullDay(day) : '今天' }}收的</small>
      <button v-if="corrected" type="button" class="link" @click="begin()">不改了</button>
      <button type="button" class="link" :aria-expanded="showsMore" @click="showsMore = !showsMore">其他方式</button>
      <button type="button" class="link" @click="toggleDating">{{ isDating || day ? '改回今天' : '改日期' }}</button>
      <slot name="links" />
    </div>
    <div class="typed">
      <label class="door-field">
        门牌<input ref="doorField" v-model="form.door" maxlength="64" @input="entry.forgetDue" @blur="findHome()" />
      </label>
      <p class="home" role="status">
        <template v-if="due">
          <span class="soft">{{ due.label }}</span>
          <b>{{ dueWords }}</b>
        </template>
        <span v-else-if="till.of === 'lift'" class="soft">输门牌，回车，<br />带出应出的金额</span>
      </p>
      <label ref="amountLabel" class="amount">
        金额（元）<HundredthsInput v-model="form.amount" unit="元" :class="{ doubt: isDoubtful }" />
      </label>
      <label class="reference">收据号（选填）<input v-model="form.reference" maxlength="64" /></label>
      <button :class="{ go: isPrimary }">
        {{ till.of === 'lift' ? '登记交款' : '登记' }}<span class="key-cap">回车</span>
      </button>
    </div>
    <div v-if="isDating || day || showsMore || form.source !== 'cash'" class="more">
      <DateField v-if="isDating || day" v-model="day" label="收款日期" :max="dateOf()" required />
      <label v-if="showsMore || form.source !== 'cash'">
        来源
        <select
          :value="form.source"
          :disabled="!due"
          @change="entry.changeSource(($event.target as HTMLSelectElement).value as Source)"
        >
          <option v-for="{ source } in due?.open ?? [{ source: form.source }]" :key="source" :value="source">
            {{ SOURCES[source] }}
          </option>
        </select>
      </label>
      <template v-if="showsMore">
        <label>说明<input v-model="form.note" maxlength="200" /></label>
        <FileField v-model="form.files" :label="corrected?.details?.file_ids.length ? '单据（请重新上传）' : '单据'" />
        <p class="soft">
          转账的，把银行流水号填作收据号，或者<RouterLink to="/funds/bank-list">对银行流水</RouterLink>一次登记。
        </p>
      </template>
    </div>
    <ActionNote v-if="refused" class="line" :refused="refused" />
    <div v-if="isDoubtful" class="told line" role="alert">
      <span class="amber">
        <LineIcon name="triangle-alert" /> 比应出多 {{ shortYuan(excess) }} 元，{{
          mayExceed ? '是不是填错了？' : LIFT_LIMIT
        }}
      </span>
      <button v-if="open" type="button" class="link" @click="takeOpenSum">
        <b>改为 {{ shortYuan(open) }} 元</b>
      </button>
      <label v-if="mayExceed" class="confirm">
        <input v-model="isConfirmed" type="checkbox" @change="selectAmount" />确实收了 {{ shortYuan(form.amount!) }} 元
      </label>
    </div>
    <p v-else-if="excess" class="soft line">比应出多 {{ shortYuan(excess) }} 元，照实登记，多的仍归本户。</p>
    <p v-else-if="lacksAmount" class="told line" role="alert">请填金额。</p>
    <p v-else-if="choices?.length" class="told line" role="alert">
      是哪一户？
      <button
        v-for="choice in choices.slice(0, MOST_CHOICES)"
        :key="choice.pledgeId"
        type="button"
        class="link"
        @click="choose(choice)"
      >
        {{ describeChoice(choice) }}
      </button>
      <span v-if="choices.length > MOST_CHOICES">还有别的户，请输全门牌。</span>
    </p>
    <p v-else-if="choices" class="told line" role="alert">
      {{
        till.of === 'collection'
          ? '这项筹资中没有这个门牌。'
          : '这个门牌没有应出的钱。请核对门牌，或者先登记签字、代记愿意。'
      }}
    </p>
    <p v-else-if="entered && !due" class="told line" :class="{ ok: !entered.voucher.warnings?.length }" role="status">
      已登记 {{ entered.label }} {{ shortYuan(entered.voucher.amount_fen) }} 元，收据号
      {{ entered.voucher.reference }}。
      <span v-for="warning in entered.voucher.warnings" :key="warning.code">{{ warning.message }}。</span>
    </p>
    <p v-else-if="!refused && till.of === 'collection'" class="soft line">
      输门牌，回车，带出应出的金额；再回车，登记。
    </p>
  </form>
</template>

<style scoped src="../styles/entry.css"></style>

<style scoped>
.cash-entry {
  padding: 14px 20px;
}
.head small {
  font-size: 13px;
}
.typed :deep(.doubt) {
  border-color: var(--wait);
  outline: 2px solid var(--wait);
  outline-offset: 1px;
}
.amount {
  width: 124px;
}
.reference {
  flex: 1 1 100px;
  max-width: 280px;
}
.typed .reference input {
  font-size: 15px;
  font-weight: 400;
}
.more {
  margin-top: 8px;
}
.more p {
  flex-basis: 100%;
  font-size: 13px;
}
.more a {
  text-decoration: underline;
}
.confirm {
  display: flex;
  align-items: center;
  gap: 6px;
  margin-left: auto;
  color: var(--ink);
  font-size: 14px;
}
.confirm input {
  width: 16px;
  height: 16px;
  margin: 0;
}
</style>
