<script setup lang="ts">
import { computed, ref } from 'vue'
import type { Schema } from '../api/client'
import PageTurner from '../parts/PageTurner.vue'

// Homes that share an owner's name and lack the document number. They open in another tab, so this list stays.
const props = defineProps<{ homes: Schema['Namesake'][] }>()

const PAGE_SIZE = 8
const page = ref(1)
const shown = computed(() => props.homes.slice((page.value - 1) * PAGE_SIZE, page.value * PAGE_SIZE))
</script>

<template>
  <section aria-label="同名的产权人">
    <p class="told">
      同一业主的几套房屋，填了同一个身份证号或信用代码，表决时才计为一户。请到房屋页面点“更正”或“补全”填写；也可以在表格里补上再导入。
    </p>
    <table class="t tight">
      <tbody>
        <tr v-for="(home, i) in shown" :key="i">
          <td>{{ home.label }}</td>
          <td>{{ home.name_masked }}</td>
          <td class="n">
            <RouterLink v-if="home.property_id" :to="`/homes/${home.property_id}`" target="_blank" rel="opener">
              去补证件号码
            </RouterLink>
            <span v-else class="soft">存入后可补</span>
          </td>
        </tr>
      </tbody>
    </table>
    <PageTurner v-if="homes.length > PAGE_SIZE" v-model="page" :total="homes.length" :size="PAGE_SIZE" unit="户" />
  </section>
</template>
