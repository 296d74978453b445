<script setup lang="ts">
import { computed } from 'vue'
import { want, type Schema } from '../api/client'
import { useEdit } from '../drafts/useEdit'
import FormButton from '../parts/FormButton.vue'
import LineIcon from '../parts/LineIcon.vue'
import PageHead from '../parts/PageHead.vue'
import { fullDay } from '../words'
import OrganiserLine from './OrganiserLine.vue'
import WishTable from './WishTable.vue'

// A stairwell without an open plan: its homes' wishes, and the choice between drafting a plan and deferring.
const props = defineProps<{ wishes: Schema['StaffOfficeIntentsBody']; withdrawn: Schema['StaffLiftListBody'][] }>()
const emit = defineEmits<{ changed: [] }>()
const request = computed(() => props.wishes.request)
const isDeferred = computed((): boolean => request.value.status === 'deferred')

const standing = computed((): string => {
  const { status, requested_at: requestedAt, upper_homes: homes, upper_want: wanting } = request.value
  const count = `二层以上 ${homes} 户里 ${wanting} 户想装。`
  if (requestedAt) return `业主${fullDay(requestedAt)}提出要装电梯。${count}`
  return status === 'wishing' ? count + '满一半，或者有业主提出，就列入今日待办。' : count
})
const deferral = computed((): string => {
  const { deferred_at: at, deferral_reason: reason } = request.value
  return at && reason ? `${props.wishes.deferred_staff?.name ?? ''}于${fullDay(at)}登记：${reason}` : ''
})

const edit = useEdit(
  () => props.wishes,
  ({ request: { status, deferral_reason: reason } }) => ({ reason: status === 'deferred' ? reason! : '' }),
)
async function defer(): Promise<void> {
  const params = { path: { unit_id: props.wishes.unit_id } }
  await want(edit.PUT('/api/v1/staff/units/{unit_id}/lift-deferral', { params, body: edit.form }))
  emit('changed')
}
</script>

<template>
  <PageHead :title="wishes.unit + '加装电梯'" :estate-id="wishes.estate_id">
    <template #crumb><RouterLink to="/lifts">加装电梯</RouterLink></template>
    <OrganiserLine :unit="wishes.unit_id" :organiser="wishes.organiser" @changed="emit('changed')" />
  </PageHead>
  <section class="card one-line next-step" :class="{ deferred: isDeferred }" aria-label="下一步">
    <h2>{{ isDeferred ? '暂不办理' : '下一步：起草方案' }}</h2>
    <div>
      <p class="soft">{{ isDeferred ? deferral : standing }}</p>
      <p v-if="deferral && !isDeferred" class="soft">上次暂不办理，{{ deferral }}</p>
    </div>
    <FormButton
      :words="isDeferred ? '修改原因' : '暂不办理'"
      title="暂不办理"
      deed="告知各户"
      :edit="edit"
      :run="defer"
    >
      <p class="w soft">
        本单元的业主在手机上会看到原因，请不要写哪一户的情况。此后不列入今日待办，直到有业主再提出或者愿意牵头。
      </p>
      <label class="w">原因<input v-model="edit.form.reason" required maxlength="200" /></label>
    </FormButton>
    <RouterLink class="button go" :to="'/lifts/new?unit=' + wishes.unit_id">
      起草方案<LineIcon name="arrow-right" />
    </RouterLink>
  </section>
  <p v-if="withdrawn.length" class="withdrawn soft">
    已撤回的方案：
    <RouterLink v-for="plan in withdrawn" :key="plan.id" :to="{ query: { plan: plan.id } }">
      {{ plan.title }}
    </RouterLink>
  </p>
  <WishTable :wishes="wishes" @changed="emit('changed')" />
</template>

<style scoped>
.card.deferred {
  border-color: var(--line);
  background: var(--surface);
}
.withdrawn {
  margin: 10px 0;
}
.withdrawn a {
  margin-right: 12px;
  color: var(--brand);
}
</style>
