<script setup lang="ts">
import { computed, ref } from 'vue'
import type { Schema } from '../api/client'
import PageTurner from '../parts/PageTurner.vue'

// Stored owners whom a list calls tenants or relatives, or whose name is none.
// Their homes open in another tab, so the preview stays.
const props = defineProps<{ people: NonNullable<Schema['StaffReportBody']['non_owners']>; isStored?: boolean }>()

const PAGE_SIZE = 5
const page = ref(1)
const shown = computed(() => props.people.slice((page.value - 1) * PAGE_SIZE, page.value * PAGE_SIZE))
</script>

<template>
  <section class="card" aria-label="可能不是产权人">
    <h2>
      {{ people.length }} 人可能不是产权人
      <small>此前登记为产权人，却是租户、家属等，或者不是姓名</small>
    </h2>
    <p class="told">存入后，他们的绑定退回待核实。表格没有另写产权人的，还要到“名册确认”答复是不是产权人。</p>
    <table class="t tight">
      <tbody>
        <tr v-for="(person, i) in shown" :key="i">
          <td>
            <RouterLink :to="`/homes/${person.property_id}`" target="_blank" rel="opener">{{
              person.label
            }}</RouterLink>
          </td>
          <td>{{ person.name_masked }}</td>
          <td class="n">
            <RouterLink v-if="isStored && person.estate_id" class="button" :to="`/estates/${person.estate_id}/roll`">
              去确认
            </RouterLink>
          </td>
        </tr>
      </tbody>
    </table>
    <PageTurner v-if="people.length > PAGE_SIZE" v-model="page" :total="people.length" :size="PAGE_SIZE" unit="人" />
  </section>
</template>

<style scoped>
.button {
  display: inline-block;
}
</style>
