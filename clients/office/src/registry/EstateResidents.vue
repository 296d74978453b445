<script setup lang="ts">
import type { Schema } from '../api/client'
import BarLine from '../parts/BarLine.vue'
import { count } from '../words'

// How an estate's households can be reached.
defineProps<{ id: string; homes: number; residents: Schema['StaffEstatePage']['residents'] }>()
</script>

<template>
  <section class="card" aria-label="居民">
    <h2>居民</h2>
    <table class="t tight">
      <tbody>
        <tr>
          <td>已绑定手机</td>
          <td class="gb"><BarLine :whole="homes" :parts="[{ value: residents.bound }]" /></td>
          <td class="n">{{ count(residents.bound) }} / {{ count(homes) }} 户</td>
        </tr>
        <tr>
          <td>出租或空置</td>
          <td class="gb"><BarLine :whole="homes" :parts="[{ value: residents.absent, look: 'grey' }]" /></td>
          <td class="n">{{ count(residents.absent) }} 户</td>
        </tr>
        <tr>
          <td>号码有误</td>
          <td class="gb"><BarLine :whole="homes" :parts="[{ value: residents.wrong_number, look: 'bad' }]" /></td>
          <td class="n">
            <RouterLink :to="`/homes?estate=${id}&only=wrong_number`"
              >{{ count(residents.wrong_number) }} 户</RouterLink
            >
          </td>
        </tr>
      </tbody>
    </table>
  </section>
</template>
