<script setup lang="ts">
import { ref } from 'vue'
import { api, want } from '../api/client'
import FormDialog from '../parts/FormDialog.vue'

// Floors proposed from room numbers. They enter the registry only when the clerk confirms them.
const props = defineProps<{ homes: { property_id: string; label: string; proposed_floor?: number | null }[] }>()
const emit = defineEmits<{ stored: [] }>()
const floors = ref<Record<string, string>>()

function propose() {
  floors.value = Object.fromEntries(props.homes.map((h) => [h.property_id, String(h.proposed_floor ?? '')]))
}
async function store() {
  const typed = floors.value!
  try {
    for (const { property_id: id } of props.homes.filter((h) => typed[h.property_id])) {
      const body = { floor: Number(typed[id]), reason: '编制加装电梯方案时核对楼层' }
      await want(api.PATCH('/api/v1/staff/properties/{id}', { params: { path: { id } }, body }))
    }
  } finally {
    emit('stored')
  }
}
</script>

<template>
  <span v-if="homes.length" class="amber">
    {{ homes.length }} 户楼层待核对
    <button type="button" class="link" @click="propose">按房号补全楼层</button>
  </span>
  <Teleport to="body">
    <FormDialog v-if="floors" title="核对楼层" deed="确认并写入名册" :run="store" @close="floors = undefined">
      <p class="w">以下楼层按房号推测，请逐户核对：单元入口所在的一层为 1 层。留空的不写入。</p>
      <div class="w rooms">
        <label v-for="home in homes" :key="home.property_id">
          {{ home.label }}
          <input
            v-model.trim="floors[home.property_id]"
            pattern="-?\d{1,3}"
            title="整数，入口以下写负数"
            placeholder="请填写"
          />
        </label>
      </div>
    </FormDialog>
  </Teleport>
</template>

<style scoped>
.rooms {
  display: grid;
  grid-template-columns: repeat(4, 1fr);
  gap: 8px;
}
</style>
