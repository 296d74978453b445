<script setup lang="ts">
import { ref, watch } from 'vue'
import { useRoute } from 'vue-router'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import DoorPlan from '../parts/DoorPlan.vue'
import LoadState from '../parts/LoadState.vue'
import { paperOf } from '../polls/poll'
import RevealPurpose from '../registry/RevealPurpose.vue'
import DoorPanel from './DoorPanel.vue'

const props = defineProps<{ motion: Schema['StaffMotionBody'] }>()
defineEmits<{ changed: [] }>()
const building = ref((useRoute().query.building as string) ?? '')
const picked = ref<Schema['DoorsHome']>()
watch(building, () => (picked.value = undefined))

// In a narrow window the panel stands below the doors, out of sight.
const panel = ref<InstanceType<typeof DoorPanel>>()
watch(panel, (shown) => matchMedia('(max-width: 960px)').matches && shown?.$el.scrollIntoView({ block: 'nearest' }), { flush: 'post' })

const plan = useQuery(() => {
  const query = building.value ? { building: building.value } : {}
  return want(api.GET('/api/v1/staff/motions/{id}/doors', { params: { path: { id: props.motion.id }, query } }))
})
</script>

<template>
  <section class="card">
    <h2>
      门牌 <small>选择门牌，可登记走访、送达，补打或撤回{{ paperOf(motion) }}</small>
      <RevealPurpose :home-ids="picked ? [picked.property_id] : []" />
      <span class="pills">
        <button
          v-for="name in plan.data.value?.buildings" :key="name" :class="{ on: plan.data.value?.building === name }"
          :aria-pressed="plan.data.value?.building === name" @click="building = name"
        >
          {{ name || '不分楼栋' }}
        </button>
      </span>
    </h2>
    <LoadState :data="plan.data.value" :failed="plan.failed.value" @again="plan.refresh">
      <div class="side">
        <div class="plan"><DoorPlan v-model="picked" :building="plan.data.value!.building" :units="plan.data.value?.units ?? []" /></div>
        <DoorPanel v-if="picked" ref="panel" class="panel" :key="picked.property_id" :motion="motion" :home="picked" @noted="plan.refresh(), $emit('changed')" />
        <p v-else class="who soft">选择门牌查看详情。</p>
      </div>
    </LoadState>
  </section>
</template>

<style scoped>
.plan { min-width: 0; }
h2 { flex-wrap: wrap; }
.pills { flex-wrap: wrap; }
@media screen and (max-width: 960px) {
  .panel { min-height: 50vh; } /* room for what is still loading */
}
</style>
