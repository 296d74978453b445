<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../api/action'
import { allPages, api, want } from '../api/client'
import { useQuery } from '../api/query'
import { may } from '../board/board'
import ActionNote from '../parts/ActionNote.vue'
import DeedDialog from '../parts/DeedDialog.vue'
import LineIcon from '../parts/LineIcon.vue'
import { describeOffer, nameKind } from './offers'
import { whoPledged, type Pledge } from './purpose'

// What an estate's households offer of their own accord. Without any offer, it draws nothing.
const props = defineProps<{ estateId: string }>()

const isWaiting = (offer: Pledge): boolean => offer.status === 'pledged'
const mayWithdraw = (offer: Pledge): boolean => isWaiting(offer) || offer.status === 'confirmed'
const nameOffer = (offer: Pledge): string => whoPledged(offer) + nameKind(offer)

const offers = useQuery(async (): Promise<Pledge[]> => {
  if (!may('funds.read')) return []
  const query = { offers: true, purpose_id: props.estateId }
  const { items } = await want(allPages.GET('/api/v1/staff/pledges', { params: { query } }))
  const standing = items.filter((offer) => offer.status !== 'refunded')
  return [...standing.filter(isWaiting), ...standing.filter((offer) => !isWaiting(offer))]
})
const rows = computed((): Pledge[] => offers.data.value ?? [])
const waiting = computed((): number => rows.value.filter(isWaiting).length)

// The row stays in its place, so that a second click confirms no other.
const confirm = useAction(async (id: string) => {
  const answer = await want(api.POST('/api/v1/staff/pledges/{id}/confirm', { params: { path: { id } }, body: {} }))
  offers.data.value = rows.value.map((offer) => (offer.id === id ? answer : offer))
})

const withdrawing = ref<Pledge>()
async function withdraw(id: string): Promise<void> {
  await want(api.POST('/api/v1/staff/pledges/{id}/withdraw', { params: { path: { id } } }))
  await offers.refresh()
}
</script>

<template>
  <section v-if="rows.length || offers.failed.value" class="card" aria-label="自愿出资出力">
    <h2>
      <LineIcon name="hand-heart" />自愿出资出力
      <small>{{ waiting ? `${waiting} 条待确认，` : '' }}不计入出资率</small>
      <RouterLink :to="'/funds/estate/' + estateId">看账目</RouterLink>
    </h2>
    <ul v-if="rows.length" class="offers" tabindex="0" aria-label="各户自愿出的">
      <li v-for="offer in rows" :key="offer.id">
        <span class="tag" :class="isWaiting(offer) ? 'wait' : 'done'">{{ nameKind(offer) }}</span>
        <span class="words">
          <span class="soft door-label">{{ whoPledged(offer) }}</span>
          {{ describeOffer(offer) }}
        </span>
        <template v-if="may('funds.keep') && mayWithdraw(offer)">
          <button
            v-if="isWaiting(offer)"
            class="link"
            :aria-label="'确认：' + nameOffer(offer)"
            :disabled="confirm.busy.value"
            @click="confirm.run(offer.id)"
          >
            确认
          </button>
          <span v-else class="soft">已确认</span>
          <button class="link" :aria-label="'撤回：' + nameOffer(offer)" @click="withdrawing = offer">撤回</button>
        </template>
      </li>
    </ul>
    <ActionNote :refused="confirm.refused.value ?? offers.failed.value" />
    <DeedDialog
      v-if="withdrawing"
      :title="`撤回${nameOffer(withdrawing)}？`"
      deed="撤回"
      stay="不撤回"
      :run="() => withdraw(withdrawing!.id)"
      @close="withdrawing = undefined"
    >
      <p class="words">{{ describeOffer(withdrawing) }}</p>
    </DeedDialog>
  </section>
</template>

<style scoped>
.card > .offers {
  max-height: 170px;
  margin: 4px 0 0;
  padding: 0;
  overflow-y: auto;
  list-style: none;
}
li {
  display: flex;
  align-items: baseline;
  gap: 8px;
  padding: 3px 2px 3px 0;
}
li > * {
  flex: none;
  margin: 0;
}
.door-label {
  margin-right: 6px;
}
.words {
  flex: 1;
  min-width: 0;
  overflow-wrap: anywhere;
}
</style>
