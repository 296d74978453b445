<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { allPages, api, want } from '../api/client'
import { useQuery } from '../api/query'
import CashEntry from '../funds/CashEntry.vue'
import PayAccount from '../funds/PayAccount.vue'
import { linkToLedger } from '../funds/purpose'
import { shortYuan, type Till } from '../funds/till'
import VoucherChecks from '../funds/VoucherChecks.vue'
import LoadState from '../parts/LoadState.vue'
import PageHead from '../parts/PageHead.vue'
import PhoneOffer from '../phones/PhoneOffer.vue'
import { onAskedForm } from '../way/errand'
import { CODES, fullDay, yuan } from '../words'
import AreaChanges from './AreaChanges.vue'
import { describeStatus, explainPause, listSaidPaid } from './collection'
import CollectionDeeds from './CollectionDeeds.vue'
import CollectionEntries from './CollectionEntries.vue'
import CollectionHomes from './CollectionHomes.vue'
import ShareCard from './ShareCard.vue'
import SharePaid from './SharePaid.vue'

const props = defineProps<{ id: string }>()
const till: Till = { of: 'collection', id: props.id }
const { data, failed, refresh } = useQuery(async () => {
  const params = { path: { id: props.id } }
  const [collection, { items: homes }] = await Promise.all([
    want(api.GET('/api/v1/staff/collections/{id}', { params })),
    want(allPages.GET('/api/v1/staff/collections/{id}/homes', { params })),
  ])
  return { collection, homes }
})
const c = computed(() => data.value?.collection)
const homes = computed(() => data.value?.homes ?? [])
const takesLatePayments = computed((): boolean => homes.value.some((home) => home.may_pay_late))
const unpaid = computed((): string => {
  const sums = homes.value.map((home) => home.open_fen).filter((fen) => fen > 0)
  return `${sums.length} 户共 ${shortYuan(sums.reduce((sum, fen) => sum + fen, 0))} 元`
})
const ledger = computed((): string => linkToLedger({ type: 'estate', id: c.value!.estate_id }))
const entriesTurn = ref(0) // each request shows them anew
onAskedForm(['entries'], () => entriesTurn.value++)
const entry = ref<InstanceType<typeof CashEntry>>()
const checks = ref<InstanceType<typeof VoucherChecks>>()
const account = ref<InstanceType<typeof PayAccount>>()
const chosen = ref<string>()
const changed = () => Promise.all([refresh(), checks.value?.refresh()])
watch(entry, (shown) => shown?.begin())
</script>

<template>
  <LoadState :data="c" :failed="failed" thing="这项筹资" @again="refresh">
    <template v-if="c">
      <PageHead :title="c.title" :estate-id="c.estate_id">
        <template #crumb>
          <RouterLink to="/funds">资金</RouterLink> / <RouterLink :to="ledger">{{ c.scope.label }}</RouterLink> ·
          {{ c.basis_words }} · {{ fullDay(c.due_on) }}前交
        </template>
        <template #tag>
          <span class="tag" :class="c.status === 'open' && !c.paused ? 'note' : 'none'">{{ describeStatus(c) }}</span>
        </template>
        <CollectionDeeds :collection="c" :said-paid="listSaidPaid(homes)" @changed="changed" />
      </PageHead>
      <p v-if="c.paused" class="told late above" role="status">
        {{ explainPause(c) }}，这项筹资暂停催缴，居民看到的是“先不用交”。请决定结束还是继续。
      </p>
      <p v-if="c.overdue" class="told above" role="status">
        已过交款期限，还有 {{ unpaid }}没有入账。请催缴，或者在“更多”里延长期限、结束筹资。
      </p>
      <p v-if="c.refund_claim_fen > c.refund_due_fen" class="told late above">
        结余不足，现在可退 {{ yuan(c.refund_due_fen) }} 元。{{
          c.ended_at ? '请' : '可以等新的交款到账，或者'
        }}在“看收支”里冲销支出，改由其他资金支付。
      </p>
      <PayAccount
        ref="account"
        :key="c.estate_id"
        :purpose="{ type: 'estate', id: c.estate_id }"
        is-for-collection
        @changed="refresh"
      />
      <div class="hints">
        <p v-if="!c.ended_at && !c.pay_to && !account?.named?.waiting" class="soft no-account">
          尚未登记收款账户，居民只能到社区交款。<RouterLink :to="{ query: { do: 'name_account' } }" replace
            >登记收款账户</RouterLink
          >
        </p>
        <PhoneOffer v-if="c.status === 'open'" :estate-id="c.estate_id" :scope="c.scope" />
      </div>
      <p v-if="takesLatePayments" class="told above" role="status">
        {{ fullDay(c.ended_at!) }}{{ CODES.collection_status[c.status] }}：{{
          c.end_reason
        }}。开始退还余款以前，仍可登记“说已交”的住户的交款；其他住户的，请先恢复筹资。
      </p>
      <AreaChanges v-if="c.area_changes.length" class="above" :collection="c" @changed="refresh" />
      <template v-if="c.status === 'draft'">
        <section class="card">
          <p v-if="c.obstacle" class="late" role="alert">还不能发布：{{ c.obstacle }}。</p>
          <SharePaid v-else :collection="c" />
        </section>
        <CollectionHomes :key="c.scope.id" :collection="c" :homes="homes" @changed="refresh" />
      </template>
      <div v-else class="till">
        <!-- A payment that the end has overtaken stays on the screen, with its refusal. -->
        <section v-if="c.ended_at && !takesLatePayments && !entry?.refused" class="card">
          <h2>{{ fullDay(c.ended_at) }}{{ CODES.collection_status[c.status] }}</h2>
          <p>{{ c.end_reason }}</p>
        </section>
        <CashEntry
          v-else
          ref="entry"
          :till="till"
          :is-primary="!checks?.hasTicks"
          @chosen="chosen = $event"
          @changed="changed"
        />
        <ShareCard :collection="c" :homes="homes" />
        <CollectionHomes
          :collection="c"
          :homes="homes"
          :chosen="chosen"
          @pay="entry?.begin($event.label, $event.pledge_id)"
          @changed="changed"
        />
        <VoucherChecks
          ref="checks"
          :purpose-id="c.estate_id"
          :till="till"
          @checked="refresh"
          @correct="entry?.correct($event)"
        />
      </div>
      <CollectionEntries v-if="entriesTurn" :key="entriesTurn" class="below" :collection="c" @changed="changed" />
    </template>
  </LoadState>
</template>

<style scoped>
.above {
  margin-bottom: 14px;
}
.below {
  margin-top: 14px;
}
.hints {
  display: flex;
  flex-wrap: wrap;
  column-gap: 24px;
  margin-top: -8px;
}
.hints:empty {
  display: none;
}
.hints > p {
  margin-bottom: 6px;
  font-size: 13px;
}
.no-account a {
  text-decoration: underline;
}
/* The page takes the window's height, and its long lists scroll within their cards. */
.till {
  display: grid;
  flex: 1 1 0px;
  grid-template-columns: minmax(0, 1fr) 420px;
  grid-template-rows: auto minmax(0, 1fr);
  gap: 14px 16px;
  min-height: 540px;
}
.till > .card {
  margin: 0;
}
@media (max-width: 1180px) {
  .till {
    display: flex;
    flex: none;
    flex-direction: column;
  }
  .till > :last-child {
    order: 1;
  }
  .till > :nth-child(3) {
    order: 2;
  }
}
</style>
