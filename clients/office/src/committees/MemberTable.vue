<script setup lang="ts">
import { ref } from 'vue'
import { want, type Schema } from '../api/client'
import { useEdit } from '../drafts/useEdit'
import DateField from '../parts/DateField.vue'
import FormDialog from '../parts/FormDialog.vue'
import HomeField from '../registry/HomeField.vue'
import { CODES, dateOf, fullDay } from '../words'

// The members of a body, and what happens to them during its term.
type Member = Schema['MemberView']
type Change = keyof typeof CHANGES
const props = defineProps<{ estateId: string; body: Schema['BodyView'] }>()
const emit = defineEmits<{ changed: [] }>()
const CHANGES = { moveUp: '递补', office: '改职务', home: '选房屋', leave: '离任' }
const asked = ref<{ change: Change; member: Member }>()
const edit = useEdit(
  () => asked.value?.member,
  ({ office, left_on }) => ({ office, property_id: '', door: '', left_on: left_on ?? '', reason: '' }),
  {
    labels: { office: '职务', property_id: '房屋', door: '房屋', left_on: '离任日期', reason: '依据' },
    values: { office: CODES.member_office },
    others: ({ home }) => ({ 房屋: home }),
  },
)
const { form } = edit

function listChanges(member: Member): Change[] {
  if (props.body.ended || member.left_on) return []
  if (member.died) return ['leave']
  const first: Change[] = member.office !== 'alternate' ? ['office'] : member.may_move_up ? ['moveUp'] : []
  return member.sold || !member.home ? [...first, 'home', 'leave'] : [...first, 'leave']
}
function open(change: Change, member: Member) {
  asked.value = { change, member }
  edit.open()
  if (change === 'moveUp') form.office = 'member'
  if (change === 'leave') form.left_on = dateOf()
}
async function store() {
  const { change, member } = asked.value!
  const { office, property_id, left_on, reason } = form
  const changed = { moveUp: { office }, office: { office }, home: { property_id }, leave: { left_on } }
  const params = { path: { id: props.estateId, body_id: props.body.id, member_id: member.id } }
  const body = { ...changed[change], reason }
  await want(edit.PATCH('/api/v1/staff/estates/{id}/bodies/{body_id}/members/{member_id}', { params, body }))
  emit('changed')
}
</script>

<template>
  <table class="t tight">
    <thead>
      <tr>
        <th>姓名</th>
        <th>职务</th>
        <th>房屋</th>
        <th>任职</th>
        <th class="n">办理</th>
      </tr>
    </thead>
    <tbody>
      <tr v-for="m in body.people" :key="m.id" :class="{ soft: m.left_on }">
        <td>
          {{ m.name }} <span v-if="m.died && !body.ended" class="tag late">已去世</span>
          <span v-if="m.annulled" class="tag late">选举已撤销</span>
        </td>
        <td>{{ CODES.member_office[m.office] }}</td>
        <td>{{ m.home || '未登记' }} <span v-if="m.sold && !body.ended" class="tag late">已不是产权人</span></td>
        <td>
          {{ m.left_on ? fullDay(m.left_on) + (m.in_error ? '更正为误登记' : '离任') : fullDay(m.since_on) + '起' }}
        </td>
        <td class="n">
          <button
            v-for="change in listChanges(m)"
            :key="change"
            class="link"
            :aria-label="`${CHANGES[change]}：${m.name}`"
            @click="open(change, m)"
          >
            {{ CHANGES[change] }}
          </button>
        </td>
      </tr>
    </tbody>
  </table>
  <FormDialog
    v-if="asked"
    :title="`${CHANGES[asked.change]}：${asked.member.name}`"
    deed="保存"
    :edit="edit"
    :keep="form"
    :keep-for="asked.member.id"
    :run="store"
    @close="asked = undefined"
  >
    <label v-if="asked.change === 'office'">
      新职务
      <select v-model="form.office">
        <option v-for="office in ['director', 'deputy', 'member']" :key="office" :value="office">
          {{ CODES.member_office[office] }}
        </option>
      </select>
    </label>
    <HomeField
      v-if="asked.change === 'home'"
      v-model="form.property_id"
      v-model:door="form.door"
      :estate-id="estateId"
    />
    <DateField v-if="asked.change === 'leave'" v-model="form.left_on" label="离任日期" required :max="dateOf()" />
    <label class="w">依据<input v-model="form.reason" required maxlength="500" /></label>
    <p v-if="asked.change === 'office' && form.office === 'director'" class="hint w">原主任同时改为委员。</p>
    <p v-if="asked.change === 'leave'" class="hint w">离任登记后不能撤销。</p>
  </FormDialog>
</template>

<style scoped>
.link + .link {
  margin-left: 12px;
}
</style>
