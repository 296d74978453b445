<script setup lang="ts">
import { computed, onMounted, reactive, ref } from 'vue'
import type { Schema } from '../api/client'
import { asRefusal, Refusal } from '../api/refusal'
import DateField from '../parts/DateField.vue'
import FormDialog from '../parts/FormDialog.vue'
import { dateOf } from '../words'
import { recordDeliveries } from './service'

// The tracking numbers of a pile of letters, in printed order. A barcode scanner types a number and Enter.
const props = defineProps<{ motionId: string; recipients: Schema['DoorsRecipient'][] }>()
const emit = defineEmits<{ close: []; recorded: [] }>()
const MOST = 500 // in one request
const letters = props.recipients.flatMap((r) =>
  Array.from({ length: r.letters }, (_, i) => ({ ...r, key: r.voter_id + i })),
)
const form = reactive({ day: dateOf(), numbers: Object.fromEntries(letters.map((l) => [l.key, ''])) })
const filled = computed(() => letters.filter((l) => form.numbers[l.key]))
const rows = ref<HTMLElement>()
const repeated = ref('')

function focus(index: number) {
  const field = rows.value?.querySelectorAll('input')[index]
  if (index === letters.length) rows.value?.focus() // so that one scan too many overwrites nothing
  field?.focus()
  field?.select()
}
onMounted(() => focus(letters.map((l) => !!form.numbers[l.key]).lastIndexOf(true) + 1))

/** Goes to the next letter, unless an envelope was scanned twice: that would shift all the following ones. */
function advance(index: number, event: KeyboardEvent) {
  if (event.isComposing) return
  event.preventDefault()
  const { key } = letters[index]!
  const twin = filled.value.find((l) => l.key !== key && form.numbers[l.key] === form.numbers[key])
  repeated.value = twin ? `这个单号已经填在 ${twin.label}，请换下一封。` : ''
  focus(twin ? index : index + 1)
}

async function recordPart(part: typeof letters) {
  const items = part.map((l) => ({ voter_id: l.voter_id, tracking_number: form.numbers[l.key] }))
  try {
    await recordDeliveries(props.motionId, 'letter', form.day, items)
  } catch (error) {
    const { status, code, problem } = asRefusal(error)
    const field = problem.errors?.[0]
    const letter = part[Number(field?.location.match(/items\[(\d+)/)?.[1])]
    if (!field || !letter) throw error
    focus(letters.indexOf(letter))
    throw new Refusal(status, code, `${letter.label}：${field.message}`)
  }
  emit('recorded')
}

async function record() {
  if (!filled.value.length) throw new Refusal(0, 'empty', '请至少填写一个挂号单号。')
  for (let from = 0; from < filled.value.length; from += MOST) await recordPart(filled.value.slice(from, from + MOST))
}
</script>

<template>
  <FormDialog
    title="登记挂号信"
    :deed="`登记 ${filled.length} 封`"
    :run="record"
    :keep="{ form }"
    @close="$emit('close')"
  >
    <p class="w hint">对照地址页上的序号，扫描或输入单号后按回车；未寄的留空。不在此列的业主，请在逐户名单中登记。</p>
    <div v-if="letters.length" class="w letters">
      <table class="t tight cards">
        <thead>
          <tr>
            <th class="n">序号</th>
            <th>房屋</th>
            <th>产权人</th>
            <th>挂号单号</th>
          </tr>
        </thead>
        <tbody ref="rows" tabindex="-1">
          <tr v-for="(l, i) in letters" :key="l.key">
            <td class="n" data-label="序号">{{ l.number }}</td>
            <td>{{ l.label }}</td>
            <td>{{ l.owners_masked }}</td>
            <td>
              <input
                v-model.trim="form.numbers[l.key]"
                class="in"
                maxlength="64"
                autocomplete="off"
                :aria-label="l.label + '的挂号单号'"
                @keydown.enter="advance(i, $event)"
                @keydown.up.prevent="focus(i - 1)"
                @keydown.down.prevent="focus(i + 1)"
              />
            </td>
          </tr>
        </tbody>
      </table>
    </div>
    <p v-else class="w">没有待登记的信。</p>
    <p v-if="repeated" class="w late" role="alert">{{ repeated }}</p>
    <DateField v-model="form.day" label="交寄日期" required />
  </FormDialog>
</template>

<style scoped>
.letters {
  max-height: 34vh;
  padding-right: 4px;
  overflow-y: auto;
}
.in {
  width: 170px;
  margin: 0;
}
</style>
