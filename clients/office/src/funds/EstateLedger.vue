<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRoute } from 'vue-router'
import { allPages, want } from '../api/client'
import { useQuery } from '../api/query'
import CollectionForm from '../collections/CollectionForm.vue'
import CollectionsCard from '../collections/CollectionsCard.vue'
import SchemeCollection from '../collections/SchemeCollection.vue'
import ActionNote from '../parts/ActionNote.vue'
import { onAskedForm } from '../way/errand'
import { fullDay, yuan } from '../words'
import LedgerTable from './LedgerTable.vue'
import MoneyForms from './MoneyForms.vue'
import PayAccount from './PayAccount.vue'
import PledgeTable from './PledgeTable.vue'
import { useLedger } from './useLedger'
import VoucherChecks from './VoucherChecks.vue'

// The unfolded part of an estate's card 资金: waiting checks, collections, pledges and entries, with their forms.
const { id } = defineProps<{ id: string }>()
const emit = defineEmits<{ loaded: [] }>()
const purpose = { type: 'estate', id } as const
const query = { purpose_type: purpose.type, purpose_id: id }
const { data: ledger, failed, refresh, page } = useLedger(query)
const pledges = useQuery(() =>
  want(allPages.GET('/api/v1/staff/pledges', { params: { query: { ...query, without_collections: true } } })),
)
const published = computed(() => ledger.value?.collections?.filter((c) => c.status !== 'draft') ?? [])
const running = computed(() => published.value.filter((c) => c.status === 'open').map((c) => c.title))
const totals = computed((): string => {
  const sums = ledger.value?.overview
  if (!sums) return ''
  return [
    !published.value.length && `认缴 ${yuan(sums.pledged_fen)} 元`,
    `各方共到账 ${yuan(sums.in_fen)} 元，退还 ${yuan(sums.refunded_fen)} 元，支出 ${yuan(sums.out_fen)} 元`,
    `结余 ${yuan(sums.in_fen - sums.refunded_fen - sums.out_fen)} 元`,
    sums.in_kind_fen && `另有捐物、投工投劳折价 ${yuan(sums.in_kind_fen)} 元，不计入到账和结余`,
  ]
    .filter(Boolean)
    .join('，')
})
const checks = ref<InstanceType<typeof VoucherChecks>>()
const forms = ref<InstanceType<typeof MoneyForms>>()
watch(forms, () => emit('loaded'), { once: true, flush: 'post' })
const payAccount = ref<InstanceType<typeof PayAccount>>()
const named = computed(() => payAccount.value?.named)
const changed = () => Promise.all([refresh(), pledges.refresh(), checks.value?.refresh()])

const route = useRoute()
const schemeId = ref<string>() // empty for a collection without a scheme
onAskedForm(['new_collection'], () => (schemeId.value = String(route.query.scheme ?? '')))
</script>

<template>
  <ActionNote :refused="failed ?? pledges.failed.value" />
  <p>{{ totals }}</p>
  <p v-if="named?.account" class="soft">
    交到 {{ named.account.holder }}，{{ named.account.bank }}，{{ named.account.number }}
    <template v-if="named.due_on">（{{ fullDay(named.due_on) }}前）</template>
  </p>
  <p v-else-if="named" class="soft">尚未登记收款账户，住户只能到社区交。</p>
  <PayAccount ref="payAccount" :purpose="purpose" @changed="changed" />
  <VoucherChecks ref="checks" :purpose-id="id" @checked="changed" />
  <template v-if="ledger && pledges.data.value">
    <CollectionsCard :collections="ledger.collections" />
    <PledgeTable of="estate" :pledges="pledges.data.value.items" @enter="forms?.enter" @changed="changed" />
    <LedgerTable v-model:page="page" :items="ledger.items" :total="ledger.total" @changed="changed" />
    <MoneyForms
      ref="forms"
      :purpose="purpose"
      :estate-id="id"
      :pledges="pledges.data.value.items"
      :payable="ledger.payable ?? {}"
      :collections="published"
      @changed="changed"
    />
  </template>
  <CollectionForm v-if="schemeId === ''" :estate-id="id" @close="schemeId = undefined" />
  <SchemeCollection
    v-else-if="schemeId && named"
    :scheme-id="schemeId"
    :has-account="!!named.account"
    :running="running"
    @close="schemeId = undefined"
  />
</template>
