<script setup lang="ts">
import { computed } from 'vue'
import type { Schema } from '../api/client'
import { count } from '../words'

// Households by how a message reached them, a row for each named count that exists.
const props = defineProps<{ rows: Record<string, Schema['MessagesChannelCounts'] | undefined> }>()
const WAYS = { wechat: '微信', sms: '短信', inbox_only: '仅站内消息', not_reached: '未通知到' } as const
const shown = computed(() => Object.entries(props.rows).flatMap(([name, split]) => (split ? [{ name, split }] : [])))
</script>

<template>
  <div v-if="shown.length" class="message-split">
    <table class="t tight">
      <thead>
        <tr>
          <th>户数</th>
          <th v-for="words in WAYS" :key="words" class="n">{{ words }}</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="{ name, split } in shown" :key="name">
          <td>{{ name }}</td>
          <td v-for="(_, way) in WAYS" :key="way" class="n">{{ count(split[way]) }}</td>
        </tr>
      </tbody>
    </table>
    <p class="hint">每户只计一次，微信含排队待发的。站内消息要自己打开才看得到，后两类请电话或上门告知。</p>
  </div>
</template>

<style scoped>
.message-split {
  max-width: 640px;
  margin-bottom: 8px;
}
.message-split td,
.message-split th {
  white-space: nowrap;
}
</style>
