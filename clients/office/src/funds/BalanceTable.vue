<script setup lang="ts">
import { ref } from 'vue'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import DateField from '../parts/DateField.vue'
import LoadState from '../parts/LoadState.vue'
import PageTurner from '../parts/PageTurner.vue'
import { dateOf } from '../words'
import BalanceRow from './BalanceRow.vue'
import type { Purpose } from './purpose'

// The maintenance funds of the homes of a stairwell or an estate, typed from the fund's statement.
const props = defineProps<{ purpose: Purpose }>()
const { type, id } = props.purpose
const SIZE = 50
const page = ref(1)
const asOf = ref(dateOf())
const homes = useQuery(() => {
  const query = { purpose_type: type, purpose_id: id, page: page.value, page_size: SIZE }
  return want(api.GET('/api/v1/staff/maintenance-funds', { params: { query } }))
})
</script>

<template>
  <section class="card">
    <div class="top">
      <p class="soft">对照维修资金对账单逐户填写，回车保存并转到下一户。登记余额后，住户才能用维修资金出资。</p>
      <DateField v-model="asOf" label="对账日期" :max="dateOf()" required />
    </div>
    <LoadState :data="homes.data.value" :failed="homes.failed.value" thing="这本台账" @again="homes.refresh">
      <table class="t tight">
        <thead>
          <tr>
            <th>房屋</th>
            <th class="n">现有余额（元）</th>
            <th>上次对账</th>
            <th>对账单余额（元）</th>
          </tr>
        </thead>
        <tbody>
          <BalanceRow v-for="home in homes.data.value!.items" :key="home.property_id" :home="home" :as-of="asOf" />
        </tbody>
      </table>
      <PageTurner v-model="page" :total="homes.data.value!.total" :size="SIZE" unit="户" />
    </LoadState>
  </section>
</template>
