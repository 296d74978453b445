<script setup lang="ts">
import { computed } from 'vue'
import type { Schema } from '../api/client'
import BarLine from '../parts/BarLine.vue'

// The county's streets side by side, the furthest first.
const props = defineProps<{ streets: Schema['StaffStreetBody'][] }>()
const sorted = computed(() => [...props.streets].sort((a, b) => b.renovation.done_percent - a.renovation.done_percent))
</script>

<template>
  <section class="card">
    <h2>各街道完成改造</h2>
    <table class="t tight">
      <tbody>
        <tr v-for="s in sorted" :key="s.area.code">
          <td>{{ s.area.name }}</td><td class="gb"><BarLine :whole="s.renovation.households" :parts="[{ value: s.renovation.done_households }]" /></td><td class="n">{{ s.renovation.households ? s.renovation.done_percent.toFixed(2) + '%' : '无数据' }}</td>
        </tr>
      </tbody>
    </table>
  </section>
</template>
