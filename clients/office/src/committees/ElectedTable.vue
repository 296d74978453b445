<script setup lang="ts">
import type { Schema } from '../api/client'
import { area, count } from '../words'

defineProps<{ people: Schema['ElectedPerson'][] }>()
</script>

<template>
  <table class="t tight">
    <thead>
      <tr>
        <th>姓名</th>
        <th>房屋</th>
        <th class="n">得票（人）</th>
        <th class="n">面积（㎡）</th>
        <th class="n">结果</th>
      </tr>
    </thead>
    <tbody>
      <tr v-for="person in people" :key="person.key">
        <td>{{ person.name }}</td>
        <td>{{ person.home || '未登记' }}</td>
        <td class="n">{{ count(person.heads) }}</td>
        <td class="n">{{ area(person.area_m2) }}</td>
        <td class="n">
          <span class="tag" :class="person.alternate ? 'none' : 'done'">{{ person.alternate ? '候补' : '当选' }}</span>
        </td>
      </tr>
    </tbody>
  </table>
</template>
