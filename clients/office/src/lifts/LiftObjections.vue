<script setup lang="ts">
import type { Schema } from '../api/client'
import { CODES, dayAndTime } from '../words'

// The cases that owners opened with 有意见.
defineProps<{ cases: Schema['StaffLiftPageBody']['objections'] }>()
</script>

<template>
  <section v-if="cases.total" class="card">
    <h2>
      业主在手机上提的意见 <small>{{ cases.total }} 件</small>
    </h2>
    <p v-for="c in cases.items" :key="c.id">
      {{ dayAndTime(c.filed_at) }}
      <RouterLink :to="'/complaints/' + c.id">{{ c.gist }}</RouterLink>
      （{{ CODES.complaint_status[c.status] }}）
    </p>
    <p v-if="cases.total > cases.items.length" class="hint">
      这里只列最近 {{ cases.items.length }} 件，其余在诉求列表中。
    </p>
  </section>
</template>
