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
import { usePledges } from '../../use/lift'
import { sayPledgeInDoubt } from '../../words/entries'
import { headOfPledge, isEnded } from '../../words/pledge'
import { sayStale } from '../../words/stale'

const { all, data, at, failed, show } = usePledges()
const shown = computed(() => all.value.filter((p) => !isEnded(p) || p.settlement || p.received_fen || p.refunded_fen))
const { denied, showDenied } = useDenied((entry) => !!entry.amount_fen)
onShow(() => Promise.all([show(), showDenied()]))
</script>
<template>
  <Screen v-if="data" title="我出的钱" who="答应的和交过的" :strip="sayStale(failed, at)">
    <DeniedList :denied="denied" />
    <view v-if="shown.length" class="paper list first">
      <ListRow
        v-for="p in shown"
        :key="p.id"
        :head="sayPledgeInDoubt(p, denied) || (isInKind(p) ? sayOffer(p) : headOfPledge(p, false))"
        :line="`${p.contributor.label}，${p.purpose.type === 'lift' ? '装电梯' : '小区改造'}`"
        @open="go(isInKind(p) ? 'renewal/pledge' : 'lift/pay', { id: p.id })"
      />
    </view>
    <view v-else class="ask">还没有记在您名下的钱</view>
  </Screen>
  <Opening v-else title="我出的钱" :failed="failed" @again="show" />
</template>
