<script setup lang="ts">
import { reactive, ref } from 'vue'
import CorrectButton from '../corrections/CorrectButton.vue'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import DateField from '../parts/DateField.vue'
import FormButton from '../parts/FormButton.vue'
import LoadState from '../parts/LoadState.vue'
import PageTurner from '../parts/PageTurner.vue'
import { day } from '../words'
import UnitField from './UnitField.vue'

// The joint meetings with their minutes; a decision that was left out is added here.
const emit = defineEmits<{ decided: [] }>()
const SIZE = 10
const page = ref(1)
const meetings = useQuery(() =>
  want(api.GET('/api/v1/staff/joint-meetings', { params: { query: { page: page.value, page_size: SIZE } } })),
)
defineExpose({ refresh: meetings.refresh })

const added = reactive({ text: '', due_on: '', unit: { kind: 'department', code: '' } as Schema['StaffAssessedUnit'] })
async function addDecision(id: string) {
  await want(api.POST('/api/v1/staff/joint-meetings/{id}/decisions', { params: { path: { id } }, body: added }))
  added.text = ''
  emit('decided')
}
async function corrected() {
  emit('decided')
  await meetings.refresh()
}
</script>

<template>
  <section class="card">
    <h2>会议记录</h2>
    <LoadState :data="meetings.data.value" :failed="meetings.failed.value" @again="meetings.refresh">
      <table class="t">
        <tbody>
          <tr v-for="m in meetings.data.value!.items" :key="m.id">
            <td>
              {{ m.title }}<br /><small class="soft">{{ day(m.held_on) }}，{{ m.place }}</small>
            </td>
            <td>
              <p class="soft">参会：{{ m.present.join('、') }}</p>
              <p class="minutes">{{ m.minutes }}</p>
            </td>
            <td class="n">
              <FormButton
                class="link"
                words="补登事项"
                :title="'补登议定事项：' + m.title"
                :aria-label="'补登事项：' + m.title"
                :keep="added"
                :keep-for="m.id"
                :run="() => addDecision(m.id)"
              >
                <label class="w">议定事项<textarea v-model="added.text" rows="2" required maxlength="2000" /></label>
                <UnitField v-model="added.unit" />
                <DateField v-model="added.due_on" label="完成期限" required />
              </FormButton>
              <CorrectButton :id="m.id" of="joint-meetings" :name="m.title" @corrected="corrected" />
            </td>
          </tr>
        </tbody>
      </table>
      <PageTurner v-model="page" :total="meetings.data.value!.total" :size="SIZE" unit="次会议" />
    </LoadState>
  </section>
</template>

<style scoped>
.minutes {
  white-space: pre-wrap;
}
</style>
