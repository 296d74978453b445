<script setup lang="ts">
// All that one has promised and paid, also for a home that one has sold.
import { onShow } from '@dcloudio/uni-app'
import { computed } from 'vue'
import { useDenied } from '../../entries/denied'
import DeniedList from '../../entries/DeniedList.vue'
import { isInKind, sayOffer } from '../../offers/offers'
import ListRow from '../../parts/ListRow.vue'
import Opening from '../../parts/Opening.vue'
import Screen from '../../parts/Screen.vue'
import { go } from '../../platform/navigate'
import { inEstate } from '../../use/estates'
import { usePledges } from '../../use/lift'
import { listOpenRequests, useRequests } from '../../use/request'
import { sayPledgeInDoubt } from '../../words/entries'
import { sayHomes } from '../../words/homes'
import { given, headOfPledge, isEnded } from '../../words/pledge'
import { sayStale } from '../../words/stale'

const { all, data, at, failed, show } = usePledges()
const shown = computed(() => all.value.filter((p) => !isEnded(p) || p.settlement || given(p) || p.refunded_fen))
const { denied, showDenied } = useDenied((entry) => !!entry.amount_fen)
const requests = useRequests()
const unverified = computed(() => listOpenRequests(requests.data.value ?? []))
const failure = computed(() => failed.value ?? requests.failed.value)
const load = () => Promise.all([show(), showDenied(), requests.show()])
onShow(load)
</script>
<template>
  <Screen
    v-if="data && (shown.length || requests.data.value)"
    title="我出的钱"
    who="答应的和交过的"
    :strip="sayStale(failed, at)"
  >
    <DeniedList :denied="denied" />
    <view v-if="shown.length" class="paper list first">
      <ListRow
        v-for="p in shown"
        :key="p.id"
        :head="sayPledgeInDoubt(p, denied) || (isInKind(p) ? sayOffer(p) : headOfPledge(p, false))"
        :line="
          inEstate(
            p.contributor.property_id,
            `${p.contributor.label}，${p.purpose.type === 'lift' ? '装电梯' : '小区改造'}`,
          )
        "
        @open="go(isInKind(p) ? 'renewal/pledge' : 'lift/pay', { id: p.id })"
      />
    </view>
    <view v-else class="ask">{{ unverified.length ? '核实身份后才能看' : '还没有记在您名下的钱' }}</view>
    <view v-if="unverified.length" class="lead"
      >{{ sayHomes(unverified) }}还没有核实身份，这里看不到。在纸上办也算数，收据请留好。</view
    >
  </Screen>
  <Opening v-else title="我出的钱" :failed="failure" @again="load" />
</template>
