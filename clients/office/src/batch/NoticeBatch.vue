<script setup lang="ts">
import { reactive } from 'vue'
import { TextEditor } from '../notices/editor'
import { hasPeriod, KINDS, type Kind } from '../notices/kinds'
import DateField from '../parts/DateField.vue'
import { ESTATE_NAME, type Estate } from './batch'
import BatchDialog from './BatchDialog.vue'
import { newNoticeBatch } from './notices'
import PrintBatch from './PrintBatch.vue'

defineProps<{ estates: Estate[] }>()

// A publicity is about one estate's own matter, so it is written there.
const kinds = (Object.keys(KINDS) as Kind[]).filter((kind) => kind !== 'publicity')
const form = reactive({ kind: 'announcement' as Kind, title: '', body: '', from: '', until: '' })
const batch = newNoticeBatch(() => (hasPeriod(form.kind) ? form : { ...form, from: undefined, until: undefined }))
</script>

<template>
  <BatchDialog
    title="发通知"
    deed="发布"
    hint="每个小区一份，发布后居民马上看得到。"
    :estates="estates"
    :batch="batch"
    :keep="form"
  >
    <label class="w">
      种类
      <select v-model="form.kind">
        <option v-for="kind in kinds" :key="kind" :value="kind">{{ KINDS[kind] }}</option>
      </select>
    </label>
    <template v-if="hasPeriod(form.kind)">
      <DateField v-model="form.from" label="开始时间" time required />
      <DateField v-model="form.until" label="结束时间" time required :min="form.from" />
    </template>
    <label class="w">标题<input v-model="form.title" required maxlength="100" /></label>
    <TextEditor v-model="form.body" />
    <p class="w soft">写{{ ESTATE_NAME }}的地方，会换成各小区的名称。</p>
    <template #after="{ done }"><PrintBatch paper="posters" :estates="done" /></template>
  </BatchDialog>
</template>
