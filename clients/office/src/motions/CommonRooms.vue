<script setup lang="ts">
import { ref } from 'vue'
import { api, want } from '../api/client'
import { Refusal } from '../api/refusal'
import FormDialog from '../parts/FormDialog.vue'
import { CODES } from '../words'
import type { Preflight } from './draft'

// Takes common rooms off a draft's roll by correcting their use, which each home's history records.
const props = defineProps<{ rooms: NonNullable<Preflight['common_rooms']>; recheck: () => Promise<void> }>()
defineEmits<{ close: [] }>()
const likely = props.rooms.filter((room) => room.words && !['residential', 'mixed'].includes(room.use))
const chosen = ref(likely.map((room) => room.property_id))

async function leaveOff() {
  if (!chosen.value.length) throw new Refusal(422, 'invalid', '请勾选公共用房；都不是的，点“返回”。')
  const body = { use: 'common' as const, reason: '发布表决前核实为公共用房，不计入表决' }
  try {
    for (const id of chosen.value) {
      await want(api.PATCH('/api/v1/staff/properties/{id}', { params: { path: { id } }, body }))
    }
  } finally {
    await props.recheck()
  }
}
</script>

<template>
  <FormDialog title="核实公共用房" :deed="`${chosen.length} 户不计入表决`" :run="leaveOff" @close="$emit('close')">
    <p class="w">业主共有的物业用房、设备用房等没有表决权。单独登记了产权的，请不要勾选。</p>
    <div v-for="room in rooms" :key="room.property_id" class="w ticks">
      <label>
        <input v-model="chosen" type="checkbox" :value="room.property_id" />
        {{ room.label }}（{{ room.words || '用途为' + CODES.use[room.use] }}）
      </label>
    </div>
    <p class="w hint">用途将改为“公共用房”，以后的表决也不计入；已发布的表决不变。改错了可以在房屋的页面改回。</p>
  </FormDialog>
</template>
