<script setup lang="ts">
import { ref } from 'vue'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import { writeTo } from '../drafts/useEdit'
import FormDialog from '../parts/FormDialog.vue'
import { count } from '../words'

// Asks, before an owners' vote, where the areas come from that the list gave without a source.
const props = defineProps<{ estate: string; homes: string[]; recheck: () => Promise<void> }>()
defineEmits<{ close: [] }>()
const SOURCES = { registry: '不动产登记（房产证）', survey: '测绘机构实测', contract: '买卖合同' }
const HOMES_AT_ONCE = 5000
const source = ref<keyof typeof SOURCES>()
const params = { path: { id: props.estate } }
const way = useQuery(() => want(api.GET('/api/v1/staff/estates/{id}/way', { params }))) // for the estate's version

async function save(): Promise<void> {
  if (!way.data.value) await way.refresh()
  if (!way.data.value) throw way.failed.value
  const estate = writeTo(way.data.value)
  for (let i = 0; i < props.homes.length; i += HOMES_AT_ONCE) {
    const homes = props.homes.slice(i, i + HOMES_AT_ONCE)
    const body = { area_source: source.value, property_ids: homes, reason: '发布表决前注明面积来源' }
    await want(estate.PATCH('/api/v1/staff/estates/{id}', { params, body }))
  }
  await props.recheck()
}
</script>

<template>
  <FormDialog title="注明面积来源" deed="保存" :run="save" @close="$emit('close')">
    <label class="w">
      这 {{ count(homes.length) }} 套房屋的面积来自
      <select v-model="source" required>
        <option :value="undefined" disabled>请选择</option>
        <option v-for="(words, code) in SOURCES" :key="code" :value="code">{{ words }}</option>
      </select>
    </label>
    <p class="w hint">以后的表决不再询问。个别房屋不同的，请到房屋页面更正。</p>
  </FormDialog>
</template>
