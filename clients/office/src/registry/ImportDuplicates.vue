<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue'
import { api, want, type Schema } from '../api/client'
import { useEdit } from '../drafts/useEdit'
import EndingButton from '../endings/EndingButton.vue'
import type { EndingFields, Preview } from '../endings/endings'
import PageTurner from '../parts/PageTurner.vue'

// New homes of a list that equal stored ones, each with the offer to rename or move the stored place instead.
type Duplicate = NonNullable<Schema['StaffReportBody']['duplicates']>[number]
type Offer = NonNullable<Duplicate['offer']>

const props = defineProps<{ duplicates: Duplicate[] }>()
defineEmits<{ renamed: [] }>()

const PAGE_SIZE = 5
const WORDS = { estate: '给原小区改名', building: '改原楼栋号', unit: '改原单元号', property: '改原房号' }
const page = ref(1)
const waiting = ref(new Set<string>()) // for a second person
const shown = computed(() => props.duplicates.slice((page.value - 1) * PAGE_SIZE, page.value * PAGE_SIZE))
watch(
  () => props.duplicates,
  () => (page.value = 1),
)

const previewed = shallowRef<Schema['RegistryEstate']>()
const edit = useEdit(
  () => previewed.value,
  () => ({}),
  { others: ({ name, community }) => ({ 小区名称: name, 所属社区: community }) },
)

/** The report has no version of the estate. The clerk confirms the one that her preview has shown. */
async function renameEstate({ place_id, name, area_code }: Offer, reason: string, dry_run: boolean): Promise<Preview> {
  const path = { id: place_id }
  if (dry_run) {
    previewed.value = (await want(api.GET('/api/v1/staff/estates/{id}/page', { params: { path } }))).estate
    edit.open()
  }
  const params = { path, query: { dry_run } }
  const answer = await want(edit.PATCH('/api/v1/staff/estates/{id}', { params, body: { name, area_code, reason } }))
  return answer.ending ?? {}
}

async function request(offer: Offer, reason: string, dry_run: boolean): Promise<Preview> {
  const params = { path: { id: offer.place_id }, query: { dry_run } }
  const { building = '', unit = '', room = '' } = offer
  switch (offer.place_type) {
    case 'estate':
      return renameEstate(offer, reason, dry_run)
    case 'building':
      return want(api.POST('/api/v1/staff/buildings/{id}/renumber', { params, body: { label: building, reason } }))
    case 'unit':
      return want(api.POST('/api/v1/staff/units/{id}/renumber', { params, body: { label: unit, reason } }))
    case 'property':
      return want(
        api.POST('/api/v1/staff/properties/{id}/renumber', { params, body: { building, unit, room, reason } }),
      )
  }
}

async function rename(offer: Offer, { reason }: EndingFields, dryRun: boolean): Promise<Preview> {
  const answer = await request(offer, reason, dryRun)
  if (!dryRun && answer.needs_second) waiting.value.add(offer.place_id)
  return answer
}
</script>

<template>
  <section class="card" aria-label="可能重复">
    <h2>可能重复 <small>同一户存两次，表决时会多算</small></h2>
    <div v-for="{ message, offer } in shown" :key="message" class="duplicate">
      <p class="late">{{ message }}。</p>
      <span v-if="offer && waiting.has(offer.place_id)" class="tag wait">已提交，复核通过后再导入</span>
      <EndingButton
        v-else-if="offer"
        :words="offer.area_code ? '划转原小区' : WORDS[offer.place_type]"
        :edit="edit"
        :send="(fields, dryRun) => rename(offer, fields, dryRun)"
        @done="$emit('renamed')"
      >
        <p class="w">把{{ offer.from }}改为{{ offer.to }}，不另外新增。改好后会重新核对这份表格。</p>
      </EndingButton>
    </div>
    <PageTurner
      v-if="duplicates.length > PAGE_SIZE"
      v-model="page"
      :total="duplicates.length"
      :size="PAGE_SIZE"
      unit="处"
    />
  </section>
</template>

<style scoped>
.duplicate {
  display: grid;
  grid-template-columns: 1fr auto;
  align-items: center;
  gap: 12px;
  margin-top: 8px;
}
</style>
