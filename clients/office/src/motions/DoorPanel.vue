<script setup lang="ts">
import { computed, ref } from 'vue'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import DoorPaper from '../papers/DoorPaper.vue'
import LoadState from '../parts/LoadState.vue'
import VisitLog from '../reach/VisitLog.vue'
import OwnerPhones from '../registry/OwnerPhones.vue'
import DeliveryButtons from '../service/DeliveryButtons.vue'
import DeliveryList from '../service/DeliveryList.vue'
import { homeArea, CODES } from '../words'

const props = defineProps<{ motion: Schema['StaffMotionBody']; home: Schema['DoorsHome'] }>()
const emit = defineEmits<{ noted: [] }>()

const path = computed(() => ({ id: props.motion.id, voter_id: props.home.voter_id! }))
const door = useQuery(async () => {
  const [contacts, page] = await Promise.all([
    want(api.GET('/api/v1/staff/motions/{id}/voters/{voter_id}/contacts', { params: { path: path.value } })),
    want(api.GET('/api/v1/staff/properties/{id}/page', { params: { path: { id: props.home.property_id } } })),
  ])
  return { home: page.home, vote: page.motions?.find((m) => m.id === props.motion.id), contacts }
})

const noting = ref(false)
async function noted() {
  noting.value = false
  await door.refresh()
  emit('noted')
}
</script>

<template>
  <div class="who">
    <LoadState :data="door.data.value" :failed="door.failed.value" thing="这一户" @again="door.refresh">
      <template v-if="door.data.value">
        <h3>{{ home.label }} <span v-if="home.visit && home.state !== 'took_part'" class="tag wait">{{ CODES.visit[home.visit] }}</span></h3>
        <p>{{ door.data.value.home.owners?.map((o) => o.name_masked).join('、') }} · {{ homeArea(door.data.value.home.area_m2) }}</p>
        <OwnerPhones :home-id="home.property_id" />
        <p v-if="door.data.value.vote && door.data.value.vote.participation !== 'none'" class="met-w">{{ CODES.participation[door.data.value.vote.participation] }}，已参与</p>
        <VisitLog :motion="motion" :voter-id="home.voter_id" :visits="door.data.value.contacts.visits" :noting="noting" @changed="noted" />
        <DeliveryList
          :motion-id="motion.id" :voter-id="home.voter_id" :contacts="door.data.value.contacts"
          :editable="motion.allowed.includes('visit')" @changed="noted"
        />
        <div v-if="noting" class="results">
          <DeliveryButtons :motion-id="motion.id" :voter-id="home.voter_id" :label="home.label" @recorded="noted" />
        </div>
        <p v-else class="acts">
          <button v-if="motion.allowed?.includes('visit')" @click="noting = true">登记走访、送达</button>
          <RouterLink class="button" :to="'/homes/' + home.property_id">查看房屋</RouterLink>
        </p>
        <DoorPaper :motion="motion" :home="home" @changed="noted" />
      </template>
    </LoadState>
  </div>
</template>

<style scoped>
.results { display: grid; grid-template-columns: 1fr 1fr; gap: 8px; }
.acts { margin-top: 12px; }
</style>
