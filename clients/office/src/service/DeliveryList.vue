<script setup lang="ts">
import { computed, reactive } from 'vue'
import { api, want, type Schema } from '../api/client'
import { session } from '../api/session'
import DeedButton from '../parts/DeedButton.vue'
import FileLinks from '../parts/FileLinks.vue'
import FormButton from '../parts/FormButton.vue'
import { CODES, fullDay } from '../words'

// One voter's deliveries, those that stand first, with the ways to take them back.
type Delivery = Schema['StaffDeliveredBody']
const props = defineProps<{
  motionId: string
  voterId: string
  contacts: Schema['StaffContactsBody']
  editable: boolean
}>()
const emit = defineEmits<{ changed: [] }>()
const deliveries = computed(() => [...props.contacts.deliveries, ...props.contacts.withdrawn_deliveries])
const correction = reactive({ tracking_number: '', reason: '' })

const isReminder = (d: Delivery) => d.way === 'message' || (d.way === 'opened' && d.opened_as !== 'owner')
function mayChange(d: Delivery) {
  const isAllowed = session.member?.role !== 'grid' || d.staff?.id === session.member.id
  return props.editable && isAllowed && !d.withdrawn && d.way !== 'announced' && !isReminder(d)
}
const paramsOf = (d: Delivery) => ({ path: { id: props.motionId, voter_id: props.voterId, delivery_id: d.id } })
const picturesOf = (d: Delivery) =>
  d.file_ids.map(
    (id) => `/api/v1/staff/motions/${props.motionId}/voters/${props.voterId}/deliveries/${d.id}/files/${id}`,
  )

async function withdraw(d: Delivery, cause: 'mistake' | 'returned', reason: string) {
  const request = { params: paramsOf(d), body: { cause, reason } }
  await want(api.POST('/api/v1/staff/motions/{id}/voters/{voter_id}/deliveries/{delivery_id}/withdraw', request))
  emit('changed')
}
async function correct(d: Delivery) {
  const request = { params: paramsOf(d), body: correction }
  await want(api.POST('/api/v1/staff/motions/{id}/voters/{voter_id}/deliveries/{delivery_id}/correct', request))
  emit('changed')
}
</script>

<template>
  <p v-if="!deliveries.length" class="soft">暂无送达登记。</p>
  <div v-for="d in deliveries" :key="d.id" class="delivery">
    <small class="soft">{{ fullDay(d.served_at) }} {{ d.staff?.name }}</small>
    <p :class="{ withdrawn: d.withdrawn }">{{ CODES.delivery_way[d.way] }} {{ d.tracking_number }}</p>
    <p v-if="isReminder(d)" class="soft">不能确认业主本人已看到，不算送达。</p>
    <p v-if="d.withdrawn" class="soft">
      {{ d.withdrawn.cause ? CODES.delivery_end[d.withdrawn.cause] : '公告已撤回' }}：{{ d.withdrawn.reason }}
      <small>{{ fullDay(d.withdrawn.at) }} {{ d.withdrawn.staff?.name }}</small>
    </p>
    <div class="actions">
      <FileLinks :paths="picturesOf(d)" words="查看照片" />
      <template v-if="mayChange(d)">
        <DeedButton
          class="link"
          words="撤回登记"
          title="撤回这条送达登记？"
          reason="撤回原因"
          :run="(reason) => withdraw(d, 'mistake', reason)"
        >
          撤回后不再算作送达，原登记和原因留存备查。
        </DeedButton>
        <template v-if="d.way === 'letter'">
          <FormButton
            class="link"
            words="更正单号"
            :run="() => correct(d)"
            @open="Object.assign(correction, { tracking_number: d.tracking_number, reason: '' })"
          >
            <label>挂号单号<input v-model="correction.tracking_number" required maxlength="64" /></label>
            <label>更正原因<input v-model="correction.reason" required maxlength="200" /></label>
          </FormButton>
          <DeedButton
            class="link"
            words="登记退信"
            title="这封信被退回了？"
            reason="退回原因"
            :run="(reason) => withdraw(d, 'returned', reason)"
          >
            退回的信不算送达。请核实地址后重寄，或者列入未送达公告。
          </DeedButton>
        </template>
      </template>
    </div>
  </div>
</template>

<style scoped>
.delivery {
  margin-bottom: 10px;
  overflow-wrap: anywhere;
}
.withdrawn {
  text-decoration: line-through;
}
.actions {
  display: flex;
  flex-wrap: wrap;
  gap: 0 14px;
}
</style>
