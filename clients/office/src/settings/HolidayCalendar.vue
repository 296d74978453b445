<script setup lang="ts">
import { ref } from 'vue'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import ChoiceBar from '../parts/ChoiceBar.vue'
import LoadState from '../parts/LoadState.vue'
import { dateOf } from '../words'
import HolidayNotice from './HolidayNotice.vue'
import HolidayTable from './HolidayTable.vue'

// The holidays of a year, by which working days are counted.
defineProps<{ mayEdit: boolean }>()
const thisYear = Number(dateOf().slice(0, 4))
const year = ref(String(thisYear))
const years = { [thisYear]: `${thisYear} 年`, [thisYear + 1]: `${thisYear + 1} 年` }
const holidays = useQuery(() => want(api.GET('/api/v1/staff/calendar/holidays', { params: { query: { year: Number(year.value) } } })))
const pasting = ref(false)

async function show(stored: number) {
  pasting.value = false
  if (String(stored) in years) year.value = String(stored)
  await holidays.refresh()
}
</script>

<template>
  <section class="card">
    <h2>节假日 <small>工作日按它计算</small></h2>
    <ChoiceBar v-model="year" :choices="years" label="哪一年" />
    <LoadState :data="holidays.data.value" :failed="holidays.failed.value" @again="holidays.refresh">
      <p v-if="!holidays.data.value!.published" class="told">{{ year }} 年的放假通知尚未导入，这里只有法定节假日，调休以通知为准。</p>
      <HolidayTable :days="holidays.data.value!.items" />
    </LoadState>
    <p v-if="mayEdit" class="ends"><button @click="pasting = true">导入放假通知</button></p>
    <p v-else class="hint">节假日各街道共用，由县级管理员导入。</p>
    <HolidayNotice v-if="pasting" @close="pasting = false" @stored="show" />
  </section>
</template>

<style scoped>
.told { margin-top: 10px; }
</style>
