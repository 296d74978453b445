<script setup lang="ts">
import type { Schema } from '../api/client'
import BarLine from '../parts/BarLine.vue'
import CorrectButton from '../corrections/CorrectButton.vue'
import { count } from '../words'
import UnreadDoors from './UnreadDoors.vue'

// How many households know of a notice.
defineProps<{ notice: Schema['StaffOfficeNotice'] }>()
defineEmits<{ changed: [] }>()
</script>

<template>
  <section class="card">
    <h2>知晓情况 <small>{{ count(notice.households) }} 户</small><CorrectButton :id="notice.id" of="notices" name="知晓情况" @corrected="$emit('changed')" /></h2>
    <table class="t tight">
      <tbody>
        <tr v-for="[words, value] in [['读过', notice.households_read], ['确认收到', notice.households_confirmed], ['当面告知', notice.households_told_in_person]] as const" :key="words">
          <td>{{ words }}</td><td class="gb"><BarLine :whole="notice.households" :parts="[{ value }]" /></td><td class="n">{{ count(value) }} 户</td>
        </tr>
      </tbody>
    </table>
    <UnreadDoors v-if="['published', 'ended'].includes(notice.status)" :notice="notice" />
  </section>
</template>
