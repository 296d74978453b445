<script setup lang="ts">
import { ref, watchEffect } from 'vue'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import ActionNote from '../parts/ActionNote.vue'
import { onAskedForm } from '../way/errand'
import AccountChecks from './AccountChecks.vue'
import AccountForm from './AccountForm.vue'
import type { Purpose } from './purpose'

// The account into which homes pay, on the page that collects their money: its form, which ?do=name_account opens,
// and its check by a colleague.
const props = defineProps<{ purpose: Purpose; isForCollection?: boolean }>()
const emit = defineEmits<{ changed: [] }>()
const query = { purpose_type: props.purpose.type, purpose_id: props.purpose.id }
const account = useQuery(() => want(api.GET('/api/v1/staff/ledger/account', { params: { query } })))
const { data: named, failed } = account
defineExpose({ named })

const isNaming = ref(false)
const checks = ref<InstanceType<typeof AccountChecks>>()
const isChecking = ref(false) // stays set, so that the check can say whom it has told
watchEffect(() => named.value?.waiting && (isChecking.value = true))
onAskedForm(['name_account'], () => (isNaming.value = true))
onAskedForm(['check_account'], () => void account.refresh())

async function showChanged(): Promise<void> {
  await Promise.all([account.refresh(), checks.value?.refresh()])
  emit('changed')
}
</script>

<template>
  <ActionNote class="above" :refused="failed" />
  <p v-if="named?.waiting" class="above">
    {{ named.waiting.entered_staff.name }}填的收款账户 {{ named.waiting.account.number }}
    尚未核对，住户看不到。请另一位同事核对。
  </p>
  <AccountChecks v-if="isChecking" ref="checks" class="above" :purpose-id="purpose.id" @confirmed="showChanged" />
  <AccountForm
    v-if="isNaming && named"
    :purpose="purpose"
    :named="named"
    :is-for-collection="isForCollection"
    @close="isNaming = false"
    @stored="showChanged"
  />
</template>

<style scoped>
.above {
  margin-bottom: 14px;
}
</style>
