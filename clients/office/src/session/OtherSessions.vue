<script setup lang="ts">
import { useAction } from '../api/action'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import ActionNote from '../parts/ActionNote.vue'
import LoadState from '../parts/LoadState.vue'
import { dayAndTime } from '../words'
import { deviceWords } from './device'

const sessions = useQuery(() => want(api.GET('/api/v1/staff/sessions')))
const end = useAction(async (id: string) => {
  await want(api.DELETE('/api/v1/staff/sessions/{id}', { params: { path: { id } } }))
  await sessions.refresh()
})
</script>

<template>
  <section class="card">
    <h2>登录设备</h2>
    <LoadState :data="sessions.data.value" :failed="sessions.failed.value" @again="sessions.refresh">
      <table class="t tight">
        <tbody>
          <tr v-for="s in sessions.data.value!.items" :key="s.id">
            <td class="device">{{ deviceWords(s.device) }}</td><td class="soft">{{ dayAndTime(s.seen_at) }}用过</td>
            <td class="n"><span v-if="s.current">当前设备</span><button v-else class="link" :disabled="end.busy.value" @click="end.run(s.id)">退出该设备</button></td>
          </tr>
        </tbody>
      </table>
    </LoadState>
    <ActionNote :refused="end.refused.value" />
  </section>
</template>

<style scoped>
.t .device { overflow-wrap: anywhere; }
</style>
