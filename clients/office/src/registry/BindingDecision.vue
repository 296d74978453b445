<script setup lang="ts">
import { computed, reactive } from 'vue'
import { useAction } from '../api/action'
import { api, want, type Schema } from '../api/client'
import ConsequenceList from '../endings/ConsequenceList.vue'
import ActionNote from '../parts/ActionNote.vue'
import DateField from '../parts/DateField.vue'
import LineIcon from '../parts/LineIcon.vue'
import { dateOf } from '../words'
import { spacePhone, type CaseFile, type Request } from './bindings'
import { TRANSFER_CAUSES } from './owners'
import { usePreviewed } from './previewed'
import { listVerdicts, VERDICTS, type Verdict, type VerdictCode } from './verdicts'

type Body = Schema['StaffBindingDecision']
type Passed = Schema['StaffVerifiedBinding']

const props = defineProps<{ request: Request; file: CaseFile }>()
const ownerId = defineModel<string>('ownerId', { required: true })
const emit = defineEmits<{ settled: [words: string] }>()

const path = { id: props.request.id }
const codes = listVerdicts(props.request, props.file)
const form = reactive({
  code: (codes.includes('sold') ? undefined : codes[0]) as VerdictCode | undefined,
  seen: undefined as Body['seen'],
  name: props.file.name,
  document: '',
  phone: undefined as string | undefined, // empty: none is stored
  transferred_on: '',
  cause: undefined as Body['cause'],
  staying_ids: [] as string[],
  refusal: '',
})
const verdict = computed((): Verdict | undefined => form.code && VERDICTS[form.code])
const owner = computed(() => props.file.owners.find(({ id }) => id === ownerId.value))
const choosesOwner = computed(() => !!verdict.value?.list && !verdict.value.addsOwner)

// Her numbers are offered where the list would have none for her. The list's number gets SMS and can bind the home.
const offeredPhones = computed((): string[] => {
  const isListed = props.request.relation === 'owner' && form.code !== 'refuse' && !!verdict.value
  const lacksPhone = verdict.value?.addsOwner || owner.value?.no_phone
  return isListed && lacksPhone ? [...new Set([props.file.wechat_phone, props.file.phone].filter(Boolean))] : []
})
const storedPhone = computed(() => (verdict.value?.addsOwner || offeredPhones.value.length ? form.phone : undefined))

const ways = computed((): Partial<Record<NonNullable<Body['seen']>, string>> => {
  const meetings = { in_person: '当面看过本人和证件', video: '视频看过本人和证件' }
  const isProven = props.request.relation === 'owner' && owner.value?.proven && !verdict.value?.addsOwner
  return isProven ? { ...meetings, photo: '已联系本人，看过照片' } : meetings
})

function makeBody(): Body {
  const { title, addsOwner } = verdict.value!
  const { seen, name, document, transferred_on, cause, staying_ids } = form
  const phone = storedPhone.value
  const list = verdict.value!.list ?? (phone ? 'misspelt' : undefined) // which also completes a listed owner
  if (!list) return { seen }
  const person = addsOwner ? { name, document, phone } : { name, phone, owner_id: ownerId.value }
  const sale = list === 'sold' ? { transferred_on, cause, staying_ids } : {}
  const reason = `核对身份：${title}，${ways.value[seen!]}`
  return { list, seen, reason, correct_rolls: true, ...person, ...sale }
}

const send = (dry_run: boolean): Promise<Passed> =>
  want(api.POST('/api/v1/staff/bindings/{id}/verify', { params: { path, query: { dry_run } }, body: makeBody() }))

function finish(passed: Passed): void {
  emit('settled', passed.needs_second ? '已提交，另一名工作人员复核后生效。' : '已通过，并已通知申请人。')
}

const { preview, submit } = usePreviewed(() => [form, ownerId.value], send, finish)
// The form itself shows all that these answers change.
const isPlain = computed(() => !verdict.value?.list || (choosesOwner.value && owner.value?.proven))

const { run, busy, refused } = useAction(async (): Promise<void> => {
  if (form.code !== 'refuse') return isPlain.value ? finish(await send(false)) : submit()
  await want(api.POST('/api/v1/staff/bindings/{id}/reject', { params: { path }, body: { reason: form.refusal } }))
  emit('settled', '未通过，已将原因告知申请人。')
})

const deed = computed((): string | undefined => {
  if (!isPlain.value && !preview.value) return '查看影响'
  return preview.value?.needs_second ? '提交复核' : verdict.value?.deed
})
</script>

<template>
  <form class="card" @submit.prevent="run">
    <h2>
      {{ codes.includes('sold') ? '姓名不同，是哪种情况？' : '核对结果' }}
      <RouterLink v-if="request.unlisted" :to="'/homes/' + request.property_id">不是产权人？去解除绑定</RouterLink>
    </h2>
    <div class="verdicts" role="radiogroup" aria-label="核对结果">
      <label v-for="code in codes" :key="code" :class="{ on: code === form.code }">
        <b>
          <LineIcon :name="VERDICTS[code].icon" />{{ VERDICTS[code].title }}
          <input v-model="form.code" type="radio" name="verdict" :value="code" />
        </b>
        {{ VERDICTS[code].effect }}
      </label>
    </div>
    <div v-if="verdict?.list" class="fields">
      <label v-if="choosesOwner && file.owners.length > 1">
        是名册上的哪一位
        <select v-model="ownerId" required>
          <option v-for="listed in file.owners" :key="listed.id" :value="listed.id">{{ listed.name }}</option>
        </select>
      </label>
      <label>证件上的姓名<input v-model.trim="form.name" required maxlength="100" /></label>
      <p v-if="choosesOwner && owner && owner.name !== form.name" class="change">
        名册将改为：<s class="soft">{{ owner.name }}</s> <LineIcon name="arrow-right" /> <b>{{ form.name }}</b>
      </p>
      <template v-if="verdict.addsOwner">
        <label>证件号码（选填）<input v-model.trim="form.document" maxlength="64" autocomplete="off" /></label>
        <label v-if="!offeredPhones.length"
          >本人电话（选填）<input v-model.trim="form.phone" maxlength="40" autocomplete="off"
        /></label>
      </template>
      <template v-if="form.code === 'sold'">
        <DateField v-model="form.transferred_on" label="过户日期" :max="dateOf()" required />
        <label>
          过户方式
          <select v-model="form.cause" required>
            <option v-for="(words, cause) in TRANSFER_CAUSES" :key="cause" :value="cause">{{ words }}</option>
          </select>
        </label>
        <div class="options">
          <label v-for="listed in file.owners" :key="listed.id">
            <input v-model="form.staying_ids" type="checkbox" :value="listed.id" />{{ listed.name }}仍是产权人
          </label>
        </div>
      </template>
    </div>
    <div v-if="offeredPhones.length" class="options" role="radiogroup" aria-label="存入名册的电话">
      <label v-for="phone in offeredPhones" :key="phone">
        <input v-model="form.phone" type="radio" name="phone" :value="phone" :required="verdict?.addsOwner" />
        {{ spacePhone(phone) }} 存入名册（{{ phone === file.wechat_phone ? '微信验证' : '手填，已确认是本人的' }}）
      </label>
      <label><input v-model="form.phone" type="radio" name="phone" value="" />不存电话</label>
      <small class="soft">名册上的号码会收到表决短信，也能用来绑定这一户</small>
    </div>
    <label v-if="form.code === 'refuse'">
      不通过的原因，申请人会看到<input v-model.trim="form.refusal" required maxlength="200" />
    </label>
    <p v-if="request.relation === 'family' && form.code !== 'refuse'" class="soft">
      通过后，家庭成员能看到本户应缴的金额和收款账户，但不能更改。
    </p>
    <ConsequenceList v-if="preview" :preview="preview" />
    <ActionNote :refused="refused" />
    <footer v-if="verdict">
      <div v-if="form.code !== 'refuse'" class="options" role="radiogroup" aria-label="核对方式">
        <label v-for="(words, way) in ways" :key="way">
          <input v-model="form.seen" type="radio" name="seen" :value="way" required />{{ words }}
        </label>
        <small v-if="!ways.photo" class="soft">只看照片不能通过</small>
      </div>
      <button :class="form.code === 'refuse' ? 'bad' : 'go'" :disabled="busy">{{ deed }}</button>
    </footer>
  </form>
</template>

<style scoped>
form > * + * {
  margin-top: 12px;
}
.verdicts,
.fields {
  display: grid;
  grid-template-columns: repeat(auto-fill, minmax(185px, 1fr));
  gap: 10px;
}
.verdicts label {
  padding: 12px 14px;
  border: 1px solid var(--none);
  border-radius: 8px;
  word-break: keep-all;
  cursor: pointer;
}
.verdicts .on {
  border-color: var(--brand);
  background: var(--brand-soft);
  box-shadow: inset 0 0 0 1px var(--brand);
}
.verdicts b,
.options,
.options label,
footer {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 6px;
  color: var(--ink);
  font-size: 14px;
}
.verdicts b {
  margin-bottom: 4px;
  font-size: 16px;
}
.verdicts .icon {
  color: var(--brand);
}
.verdicts input,
.options input {
  width: 16px;
  height: 16px;
  margin: 0 0 0 auto;
}
.options {
  column-gap: 16px;
}
.change,
.fields .options {
  align-self: end;
  padding-bottom: 6px;
}
footer button {
  margin-left: auto;
  padding: 9px 22px;
  font-size: 16px;
}
</style>
