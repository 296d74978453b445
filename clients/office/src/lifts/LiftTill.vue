<script setup lang="ts">
import { computed, onMounted, ref } from 'vue'
import CashEntry from '../funds/CashEntry.vue'
import type { Voucher } from '../funds/twins'
import { fullDay } from '../words'
import type { Page } from './terms'

// The strip in which homes' payments are typed. isNext: collecting them is the lift's next step.
const props = defineProps<{ page: Page; isNext: boolean }>()
defineEmits<{ changed: []; chosen: [propertyId?: string]; close: [] }>()
const entry = ref<InstanceType<typeof CashEntry>>()
onMounted(() => entry.value!.begin())
defineExpose({
  begin: (door: string) => entry.value!.begin(door),
  correct: (voucher: Voucher) => entry.value!.correct(voucher),
})

const next = computed(() => (props.isNext ? props.page.way.next : null))
const left = computed((): string => {
  const homes = props.page.homes.filter((home) => home.owed_fen).length
  return `还有 ${homes} 户` + (next.value?.due_on ? `，${fullDay(next.value.due_on)}前交` : '')
})
</script>

<template>
  <section class="till" :class="{ leads: next }" :aria-label="next ? '下一步' : undefined" :data-step="next?.code">
    <CashEntry
      ref="entry"
      :till="{ of: 'lift', id: page.plan.id! }"
      :is-primary="isNext"
      @chosen="$emit('chosen', $event)"
      @changed="$emit('changed')"
    >
      <template v-if="next" #title>
        <h2>
          下一步：{{ next.title }} <small>{{ left }}</small>
        </h2>
      </template>
      <template v-else #links>
        <button type="button" class="link" @click="$emit('close')">收起</button>
      </template>
    </CashEntry>
    <p v-if="!page.money.due_on" class="soft">
      还没有复核过的收款账户，住户在手机上看不到账号。
      <RouterLink :to="{ query: { ...$route.query, do: 'name_account' } }" replace>登记收款账户</RouterLink>
    </p>
  </section>
</template>

<style scoped>
.till > .card {
  padding: 0 20px 12px;
  overflow: hidden;
}
.till :deep(.head) {
  flex-wrap: wrap;
  gap: 0 12px;
  margin: 0 -20px 6px;
  padding: 8px 20px;
}
.leads > .card {
  border-color: var(--brand);
}
.leads :deep(.head) {
  background: var(--brand-soft);
}
.leads h2 {
  flex: auto;
  font-size: 19px;
}
.till :deep(.door-field) {
  width: 92px;
}
.till :deep(.typed input),
.till :deep(.typed button) {
  height: 40px;
}
p {
  margin-top: 4px;
  font-size: 13px;
}
a {
  text-decoration: underline;
}
</style>
