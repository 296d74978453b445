<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import type { Schema } from '../api/client'
import PageTurner from '../parts/PageTurner.vue'
import { CODES } from '../words'

const props = defineProps<{ rows: Schema['TextingRecipient'][]; areLeftOut: boolean }>()
const PAGE_SIZE = 100
const page = ref(1)
watch(
  () => props.rows,
  () => (page.value = 1),
)
const shown = computed(() => props.rows.slice((page.value - 1) * PAGE_SIZE, page.value * PAGE_SIZE))
</script>

<template>
  <div :key="page" class="sms-rows" tabindex="0" role="group" aria-label="名单">
    <table class="t">
      <thead>
        <tr>
          <th>房屋</th>
          <th>业主</th>
          <th>{{ areLeftOut ? '原因' : '号码' }}</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="(row, i) in shown" :key="i">
          <td>{{ row.homes.join('、') }}</td>
          <td>{{ row.name }}</td>
          <td class="when">{{ row.reason ? CODES.sms_reason[row.reason] : row.phone }}</td>
        </tr>
      </tbody>
    </table>
  </div>
  <PageTurner v-if="rows.length > PAGE_SIZE" v-model="page" :total="rows.length" :size="PAGE_SIZE" />
</template>

<style scoped>
.sms-rows {
  height: 300px;
  margin-top: 8px;
  overflow-y: auto;
}
</style>
