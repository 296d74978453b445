<script setup lang="ts">
import { onMounted, ref } from 'vue'
import CashEntry from '../funds/CashEntry.vue'
import type { Till } from '../funds/till'
import VoucherChecks from '../funds/VoucherChecks.vue'
import LiftHomes from './LiftHomes.vue'
import type { Page } from './terms'

// Homes' payments to a variant: typed by door, checked by a colleague, and shown home by home.
const props = defineProps<{ page: Page; firstDoor: string }>()
const emit = defineEmits<{ changed: [] }>()
const till: Till = { of: 'lift', id: props.page.plan.id! }
const entry = ref<InstanceType<typeof CashEntry>>()
const checks = ref<InstanceType<typeof VoucherChecks>>()
onMounted(() => entry.value!.begin(props.firstDoor))

function showEntered(): void {
  void checks.value!.refresh()
  emit('changed')
}
</script>

<template>
  <CashEntry ref="entry" :till="till" :is-primary="!checks?.hasTicks" @changed="showEntered" />
  <p v-if="!page.money.due_on" class="soft">
    还没有复核过的收款账户，住户在手机上看不到账号。
    <RouterLink :to="{ query: { ...$route.query, do: 'name_account' } }" replace>登记收款账户</RouterLink>
  </p>
  <VoucherChecks
    ref="checks"
    :purpose-id="till.id"
    :till="till"
    @checked="emit('changed')"
    @correct="entry!.correct($event)"
  />
  <LiftHomes :homes="page.homes" :page="page" is-collecting @changed="emit('changed')" />
</template>

<style scoped>
a {
  text-decoration: underline;
}
</style>
