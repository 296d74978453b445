<script setup lang="ts">
import { want, type Schema } from '../api/client'
import { useEdit } from '../drafts/useEdit'
import FormButton from '../parts/FormButton.vue'
import { CODES, fullDay } from '../words'

// The sealed elections with what each was for. A purpose that was guessed can be corrected.
type Election = Schema['ElectionView']
const props = defineProps<{ estateId: string; elections: Election[] }>()
const emit = defineEmits<{ changed: [] }>()
const edit = useEdit(
  () => undefined as Election | undefined,
  ({ purpose }) => ({ purpose, reason: '' }),
  { labels: { purpose: '选举用途', reason: '依据' }, values: { purpose: CODES.election_purpose } },
)
const { form } = edit

async function correct(election: Election) {
  const params = { path: { id: props.estateId, motion_id: election.id } }
  await want(edit.PUT('/api/v1/staff/estates/{id}/elections/{motion_id}/purpose', { params, body: form }))
  emit('changed')
}
</script>

<template>
  <section class="card">
    <h2>历次选举</h2>
    <table class="t tight">
      <thead>
        <tr>
          <th>议题</th>
          <th>封存日期</th>
          <th>应选</th>
          <th>用途</th>
          <th>办理</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="election in elections" :key="election.id">
          <td>
            <span v-if="election.annulled" class="tag late">已撤销</span>
            <RouterLink :to="'/motions/' + election.vote_id">{{ election.title }}</RouterLink>
          </td>
          <td>{{ fullDay(election.sealed_on) }}</td>
          <td>{{ election.seats }} 名</td>
          <td>{{ CODES.election_purpose[election.purpose] }}</td>
          <td>
            <FormButton
              v-if="election.may_correct"
              class="link"
              words="更正用途"
              :title="'更正用途：' + election.title"
              :aria-label="'更正用途：' + election.title"
              :edit="edit"
              :run="() => correct(election)"
              @open="edit.open(election)"
            >
              <p class="hint w">这次选举发布时没有注明用途，请按会议公告核对。更正不改变计票结果。</p>
              <label class="w">
                选举用途
                <select v-model="form.purpose">
                  <option v-for="(words, code) in CODES.election_purpose" :key="code" :value="code">{{ words }}</option>
                </select>
              </label>
              <label class="w">依据<input v-model="form.reason" required maxlength="400" /></label>
              <p v-if="election.seated.length && form.purpose !== election.purpose" class="told w">
                {{ election.seated.join('、') }}将标为“误登记”，不再是这一届的成员。
              </p>
            </FormButton>
          </td>
        </tr>
      </tbody>
    </table>
  </section>
</template>
