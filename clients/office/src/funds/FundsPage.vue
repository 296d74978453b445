<script setup lang="ts">
import { computed, ref } from 'vue'
import { allPages, api, want } from '../api/client'
import { useQuery } from '../api/query'
import CollectionForm from '../collections/CollectionForm.vue'
import LoadState from '../parts/LoadState.vue'
import PageHead from '../parts/PageHead.vue'
import { yuan } from '../words'
import AccountChecks from './AccountChecks.vue'
import { linkToLedger } from './purpose'
import VoucherChecks from './VoucherChecks.vue'

// The lifts and estates that have money or ask for it. The other estates can be chosen for a first entry.
const purposes = useQuery(async () => {
  const [estates, plans, { items: totals }] = await Promise.all([
    want(allPages.GET('/api/v1/staff/estates')),
    want(allPages.GET('/api/v1/staff/lift-plans')),
    want(api.GET('/api/v1/staff/ledger/totals', { params: { query: { by: 'purpose', with_active: true } } })),
  ])
  const row = (id: string, link: string, name: string) => ({ link, name, total: totals.find((t) => t.key === id) })
  const ofLifts = plans.items.map((p) => row(p.id, `/lifts/${p.unit_id}?plan=${p.id}&do=entries`, p.unit + '加装电梯'))
  const ofEstates = estates.items.map((e) => row(e.id, linkToLedger({ type: 'estate', id: e.id }), e.name + '改造'))
  return { listed: [...ofLifts, ...ofEstates].filter((p) => p.total), others: ofEstates.filter((p) => !p.total) }
})
const listed = computed(() => purposes.data.value?.listed ?? [])
const others = computed(() => purposes.data.value?.others ?? [])
const isDrafting = ref(false)
</script>

<template>
  <PageHead title="资金" lead="每一笔由一个人登记，另一个人核对后入账。">
    <RouterLink class="button" to="/funds/bank-list">对银行流水</RouterLink>
    <button class="go" @click="isDrafting = true">发起筹资</button>
  </PageHead>
  <CollectionForm v-if="isDrafting" @close="isDrafting = false" />
  <AccountChecks />
  <VoucherChecks @checked="purposes.refresh" />
  <section class="card">
    <LoadState :data="purposes.data.value" :failed="purposes.failed.value" @again="purposes.refresh">
      <div v-if="!listed.length && !others.length" class="empty"><p>先导入名册，再登记资金。</p><RouterLink class="button" to="/estates/import">导入名册</RouterLink></div>
      <p v-else-if="!listed.length" class="soft">还没有小区或电梯收支资金。</p>
      <table v-else class="t">
        <thead><tr><th>用途</th><th class="n">收入（元）</th><th class="n">退还（元）</th><th class="n">支出（元）</th><th class="n">结余（元）</th></tr></thead>
        <tbody>
          <tr v-for="p in listed" :key="p.link">
            <td><RouterLink :to="p.link">{{ p.name }}</RouterLink></td>
            <template v-if="p.total?.in_fen"><td class="n">{{ yuan(p.total.in_fen) }}</td><td class="n">{{ yuan(p.total.refunded_fen) }}</td><td class="n">{{ yuan(p.total.out_fen) }}</td><td class="n">{{ yuan(p.total.balance_fen) }}</td></template>
            <td v-else colspan="4" class="n soft">尚未到账</td>
          </tr>
        </tbody>
      </table>
      <label v-if="others.length" class="hint">
        给其他小区登记收支
        <select @change="$router.push(($event.target as HTMLSelectElement).value)">
          <option value="">选择小区</option>
          <option v-for="p in others" :key="p.link" :value="p.link">{{ p.name }}</option>
        </select>
      </label>
    </LoadState>
  </section>
</template>

<style scoped>
select { width: auto; max-width: 100%; }
</style>
