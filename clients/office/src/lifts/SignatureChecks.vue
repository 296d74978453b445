<script setup lang="ts">
import { computed } from 'vue'
import { useAction } from '../api/action'
import { api, want, type Schema } from '../api/client'
import ActionNote from '../parts/ActionNote.vue'
import FileLinks from '../parts/FileLinks.vue'
import { day, yuan } from '../words'
import { PAPERS, scanPaths, type Scans, type Signature } from './signatures'

// Papers that one person has entered and another compares with their scans.
const props = defineProps<{ planId: string; title: string; state: Schema['LiftStateBody']; scans: Scans }>()
const emit = defineEmits<{ confirmed: [] }>()
const waiting = computed(() => props.state.homes.flatMap((home) => (home.paper ? [{ home, paper: home.paper }] : [])))
const confirm = useAction(async ({ kind, property_id }: Signature) => {
  const params = { path: { id: props.planId, property_id } }
  await want(api.POST(`/api/v1/staff/lift-plans/{id}/${kind}/{property_id}/confirm`, { params }))
  emit('confirmed')
})
</script>

<template>
  <section v-if="waiting.length" class="card">
    <h2>签字待复核 <small>{{ title }}，{{ waiting.length }} 户，请对照原件核对签名和日期</small></h2>
    <table class="t tight">
      <tbody>
        <tr v-for="{ home, paper } in waiting" :key="paper.id">
          <td>{{ home.label }}</td>
          <td>{{ PAPERS[paper.kind] }}{{ paper.kind === 'agreement' ? `，${yuan(home.share_fen)} 元` : '' }}</td>
          <td>{{ paper.accept ? '同意' : '撤回签署' }}，{{ day(paper.signed_on) }}签</td>
          <td><FileLinks :paths="scanPaths(planId, scans, paper)" words="查看扫描件" /></td>
          <td class="n">
            <button
              class="go"
              :disabled="confirm.busy.value"
              :aria-label="home.label + '核对无误'"
              @click="confirm.run(paper)"
            >
              核对无误
            </button>
          </td>
        </tr>
      </tbody>
    </table>
    <ActionNote :refused="confirm.refused.value" />
  </section>
</template>
