<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import DoorSearch from '../parts/DoorSearch.vue'
import LoadState from '../parts/LoadState.vue'
import PageTurner from '../parts/PageTurner.vue'
import { describeContact, labelOf } from '../reach/households'
import ReminderLines from '../reach/ReminderLines.vue'
import OwnerPhones from '../registry/OwnerPhones.vue'
import { opening } from '../registry/reveal'
import RevealPurpose from '../registry/RevealPurpose.vue'
import { paperOf, reword, type Motion } from '../polls/poll'

// The homes that have not answered a vote, with what a clerk needs to ring them.
const props = defineProps<{ motion: Motion }>()
const PAGE_SIZE = 50
const search = ref('')
const page = ref(1)
watch(search, () => (page.value = 1))

const { data, failed, refresh } = useQuery(() => {
  const query = { open: true, q: search.value || undefined, page: page.value, page_size: PAGE_SIZE }
  return want(api.GET('/api/v1/staff/motions/{id}/households', { params: { path: { id: props.motion.id }, query } }))
})
const rows = computed(() => data.value?.items ?? [])
const homesToRing = computed(() => rows.value.filter((row) => !row.sold).map((row) => row.property_id))
</script>

<template>
  <section class="card" aria-label="未参与的住户">
    <div class="tools">
      <h2>未参与的住户</h2>
      <DoorSearch v-model="search" />
      <RevealPurpose :home-ids="homesToRing" />
    </div>
    <ReminderLines :motion="motion" @texted="refresh" />
    <LoadState :data="data" :failed="failed" @again="refresh">
      <table v-if="rows.length" class="t tight cards">
        <thead>
          <tr>
            <th>门牌</th>
            <th>产权人</th>
            <th>备注</th>
            <th>最近联系</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="row in rows" :key="row.service.voter_id">
            <td>
              <RouterLink :to="'/homes/' + row.property_id">{{ labelOf(row) }}</RouterLink>
              <span v-if="row.next === 'check_paper'" class="tag wait">已录入，尚未计入</span>
              <span v-else-if="row.next === 'bring_paper'" class="tag wait">要{{ paperOf(motion) }}</span>
            </td>
            <td>
              <template v-if="row.sold">
                {{ row.service.owners_masked }} <span class="tag none">此后已过户</span>
              </template>
              <OwnerPhones v-else :home-id="row.property_id" without-remark>{{
                row.service.owners_masked
              }}</OwnerPhones>
            </td>
            <td class="remark" data-label="备注">
              {{ row.note_masked || '—' }}
              <span v-if="opening?.homes.get(row.property_id)?.death_in_note" class="tag wait">去世待核实</span>
            </td>
            <td data-label="最近联系">{{ reword(motion, describeContact(row)) || '—' }}</td>
          </tr>
        </tbody>
      </table>
      <p v-else class="hint">{{ search ? '未参与的住户里没有这个门牌。' : '各户都已参与。' }}</p>
      <PageTurner v-model="page" :total="data!.total" :size="PAGE_SIZE" unit="户" />
    </LoadState>
  </section>
</template>

<style scoped>
.tools {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 8px;
}
h2 {
  margin: 0 8px 0 0;
}
table {
  margin-top: 10px;
}
.tag {
  margin-left: 8px;
}
td.remark {
  max-width: 28em;
  white-space: normal;
  overflow-wrap: anywhere;
}
</style>
