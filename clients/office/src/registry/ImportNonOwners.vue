<script setup lang="ts">
import { computed, ref } from 'vue'
import type { Schema } from '../api/client'
import PageTurner from '../parts/PageTurner.vue'

// Stored owners whom a list calls tenants or relatives, or whose name is none.
// Their homes open in another tab, so the preview stays.
const props = defineProps<{ people: NonNullable<Schema['StaffReportBody']['non_owners']> }>()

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
    <p class="told">只存入表格不能收回他们的表决权。请核实后到房屋页面“更正”产权人，再给已绑定的人“解除绑定”。</p>
    <table class="t tight">
      <tbody>
        <tr v-for="(person, i) in shown" :key="i">
          <td>{{ person.label }}</td>
          <td>{{ person.name_masked }}</td>
          <td class="n">
            <RouterLink class="button" :to="`/homes/${person.property_id}`" target="_blank" rel="opener">
              去更正、解除绑定
            </RouterLink>
          </td>
        </tr>
      </tbody>
    </table>
    <PageTurner v-if="people.length > PAGE_SIZE" v-model="page" :total="people.length" :size="PAGE_SIZE" unit="人" />
    <p class="hint">解除绑定时选“账号不是本人的”，他以业主名义投的票、签的字才会交街道处理。</p>
  </section>
</template>

<style scoped>
.button {
  display: inline-block;
}
</style>
