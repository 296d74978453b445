<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import DownloadButton from '../parts/DownloadButton.vue'
import DoorSearch from '../parts/DoorSearch.vue'
import LoadState from '../parts/LoadState.vue'
import PageTurner from '../parts/PageTurner.vue'
import { area, yuan } from '../words'
import AmountForm from './AmountForm.vue'
import { loadSlips, percent, STATES, stateOf, type Detail, type Home } from './collection'
import CollectionDoors from './CollectionDoors.vue'
import PaymentForm from './PaymentForm.vue'

// The homes of one building. A picked door narrows the table to that home.
const props = defineProps<{ collection: Detail }>()
defineEmits<{ changed: [] }>()
const SIZE = 200
const building = ref(
  (props.collection.buildings.find((b) => b.refund_claim_fen) ?? props.collection.buildings[0])?.building,
)
const page = ref(1)
const picked = ref<string>()
const door = ref('') // searched in all buildings
watch(building, () => (door.value = ''))
watch([building, door], () => (page.value = 1))
watch([building, door, page], () => (picked.value = undefined))
const { data, failed, refresh } = useQuery(() => {
  const filter = door.value ? { q: door.value } : { building: building.value }
  const query = { ...filter, page: page.value, page_size: SIZE }
  return want(api.GET('/api/v1/staff/collections/{id}/homes', { params: { path: { id: props.collection.id }, query } }))
})
const rows = computed(() => data.value?.items.filter((h) => !picked.value || h.property_id === picked.value))
const isDraft = computed(() => props.collection.status === 'draft')
const isOpen = computed(() => props.collection.status === 'open')
const corrected = ref<Schema['AskedHomeBody']>()
const entering = ref<{ home: Home; isRefund: boolean }>()

const describeBuilding = (b: Detail['buildings'][number]) =>
  isDraft.value
    ? b.building
    : `${b.building}，出资率 ${percent(b.share_bp)}，交齐 ${b.homes_paid} / ${b.homes_asked} 户` +
      (b.refund_claim_fen ? `，应退 ${yuan(b.refund_claim_fen)} 元` : '')
const describeHome = (h: Home) =>
  [
    (!isDraft.value || h.exempt) && STATES[stateOf(h)],
    h.reason,
    h.checked_area_m2 && `面积已更正为 ${area(h.checked_area_m2)} ㎡`,
    h.refund_claim_fen > h.refund_due_fen && `应退 ${yuan(h.refund_claim_fen)} 元，结余不足`,
    h.refund_to_seller && '退款归原产权人',
    h.refunded_fen && `已退 ${yuan(h.refunded_fen)} 元`,
    h.leaving_fen && `退还 ${yuan(h.leaving_fen)} 元待复核`,
  ]
    .filter(Boolean)
    .join('，')
</script>

<template>
  <section class="card">
    <p class="building-choice">
      <select v-model="building" class="in" aria-label="楼栋">
        <option v-for="b in collection.buildings" :key="b.building" :value="b.building">
          {{ describeBuilding(b) }}
        </option>
      </select>
      <DownloadButton
        v-if="isOpen && !collection.paused"
        :name="building + '交款通知单.pdf'"
        :load="() => loadSlips(collection.id, { building })"
        >打印本栋通知单</DownloadButton
      >
      <DoorSearch v-model="door" />
      <button v-if="picked" @click="picked = undefined">显示全部住户</button>
    </p>
    <LoadState :data="data" :failed="failed" @again="refresh">
      <p v-if="door && !data!.total" class="told" role="status">这项筹资中没有这个门牌。</p>
      <CollectionDoors v-if="!isDraft && !door" v-model="picked" :homes="data!.items" />
      <table class="t tight">
        <thead>
          <tr>
            <th>房屋</th>
            <th class="n">面积（㎡）</th>
            <th class="n">应出（元）</th>
            <template v-if="!isDraft"
              ><th class="n">到账（元）</th>
              <th>汇款码</th></template
            >
            <th>情况</th>
            <td />
          </tr>
        </thead>
        <tbody>
          <tr v-for="home in rows" :key="home.property_id">
            <td>{{ home.label }}</td>
            <td class="n">{{ home.area_m2 ? area(home.area_m2) : '不明' }}</td>
            <td class="n">{{ yuan(home.asked_fen) }}</td>
            <template v-if="!isDraft"
              ><td class="n">{{ yuan(home.received_fen) }}</td>
              <td>{{ home.remit_code }}</td></template
            >
            <td>{{ describeHome(home) }}</td>
            <td class="n row-actions">
              <button v-if="home.refund_due_fen" class="link late" @click="entering = { home, isRefund: true }">
                退还 {{ yuan(home.refund_due_fen) }} 元
              </button>
              <button v-if="isDraft" class="link" @click="corrected = home">
                {{ home.exempt ? '取消免交' : '免交' }}
              </button>
              <template v-if="isOpen">
                <DownloadButton
                  v-if="home.asked_fen && !collection.paused"
                  class="link"
                  :name="home.label + '交款通知单.pdf'"
                  :load="() => loadSlips(collection.id, { property_id: home.property_id })"
                  >通知单</DownloadButton
                >
                <button class="link" @click="corrected = home">更正、免交</button>
                <button class="link" @click="entering = { home, isRefund: false }">登记交款</button>
              </template>
            </td>
          </tr>
        </tbody>
      </table>
      <PageTurner v-if="data!.total > SIZE" v-model="page" :total="data!.total" :size="SIZE" unit="户" />
    </LoadState>
    <p v-for="home in collection.unasked" :key="home.property_id">
      {{ home.label }} 在发布以后才列入名册，尚未参加。<button class="link" @click="corrected = home">补入</button>
    </p>
    <AmountForm
      v-if="corrected"
      :collection="collection"
      :home="corrected"
      @close="corrected = undefined"
      @stored="$emit('changed')"
    />
    <PaymentForm
      v-if="entering"
      :id="collection.id"
      v-bind="entering"
      @close="entering = undefined"
      @stored="$emit('changed')"
    />
  </section>
</template>

<style scoped>
.building-choice {
  display: flex;
  align-items: center;
  gap: 12px;
  margin-bottom: 12px;
}
.building-choice select {
  width: auto;
  margin: 0;
}
table {
  margin-top: 12px;
}
</style>
