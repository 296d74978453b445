<script setup lang="ts">
import { computed, ref } from 'vue'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import ActionNote from '../parts/ActionNote.vue'
import ModalDialog from '../parts/ModalDialog.vue'
import { yuan } from '../words'
import type { Share } from './terms'

// What homes that join later would pay, and what the others would get back. Nothing is stored.
const props = defineProps<{ planId: string; outside: Share[] }>()
defineEmits<{ close: [] }>()
const joining = ref<string[]>([])
const moves = useQuery(async () => {
  if (!joining.value.length) return []
  const params = { path: { id: props.planId }, query: { property_ids: joining.value } }
  const querySerializer = { array: { style: 'form', explode: false } } as const
  return (await want(api.GET('/api/v1/staff/lift-plans/{id}/buy-in', { params, querySerializer }))).items
})
const rows = computed(() =>
  (moves.failed.value ? [] : (moves.data.value ?? [])).filter((m) => m.pays_fen || m.back_fen),
)
</script>

<template>
  <ModalDialog title="后加入住户补缴测算" @close="$emit('close')">
    <p class="ticks">
      <label v-for="home in outside" :key="home.property_id">
        <input v-model="joining" type="checkbox" :value="home.property_id" /> {{ home.label }}
      </label>
    </p>
    <ActionNote :refused="moves.failed.value" />
    <table v-if="rows.length" class="t tight">
      <thead>
        <tr>
          <th>房屋</th>
          <th class="n">补缴（元）</th>
          <th class="n">返还（元）</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="move in rows" :key="move.property_id">
          <td>{{ move.label }}</td>
          <td class="n">{{ move.pays_fen ? yuan(move.pays_fen) : '' }}</td>
          <td class="n">{{ move.back_fen ? yuan(move.back_fen) : '' }}</td>
        </tr>
      </tbody>
    </table>
    <p class="hint">勾选后加入的住户，按其从一开始就参加测算。仅供协商，不修改方案。</p>
    <p class="ends"><button @click="$emit('close')">关闭</button></p>
  </ModalDialog>
</template>
