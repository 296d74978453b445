<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import LoadState from '../parts/LoadState.vue'
import PageTurner from '../parts/PageTurner.vue'

// The doors that have neither read a notice nor been told of it, by stairwell.
const props = defineProps<{ notice: Schema['StaffOfficeNotice'] }>()
const PAGE_SIZE = 60
const page = ref(1)

const { data, failed, refresh } = useQuery(() => {
  const query = { missing: true, page: page.value, page_size: PAGE_SIZE }
  return want(api.GET('/api/v1/staff/notices/{id}/readers', { params: { path: { id: props.notice.id }, query } }))
})
watch(data, (list) => {
  if (list && !list.items.length) page.value = 1 // the list has become shorter
})

const stairwells = computed(() => {
  const namesEstate = ['street', 'community'].includes(props.notice.audience.type)
  const all = new Map<string, { id: string; name: string; rooms: string[] }>()
  for (const home of data.value?.items ?? []) {
    const name = (namesEstate ? home.estate : '') + home.building + home.unit
    const stairwell = all.get(home.unit_id) ?? { id: home.unit_id, name, rooms: [] }
    stairwell.rooms.push(home.room)
    all.set(home.unit_id, stairwell)
  }
  return [...all.values()]
})
</script>

<template>
  <section class="unread" aria-label="未读的住户">
    <LoadState :data="data" :failed="failed" @again="refresh">
      <template v-if="data?.total">
        <h3>未读的住户 <small class="soft">不含已当面告知的</small></h3>
        <p v-for="stairwell in stairwells" :key="stairwell.id">
          <b>{{ stairwell.name }}</b> {{ stairwell.rooms.join('、') }}
        </p>
        <PageTurner v-model="page" :total="data.total" :size="PAGE_SIZE" unit="户" />
      </template>
    </LoadState>
  </section>
</template>

<style scoped>
.unread {
  margin-top: 12px;
}
h3 {
  margin: 0 0 6px;
  font-size: inherit;
}
small {
  font-weight: normal;
}
</style>
