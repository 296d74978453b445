<script setup lang="ts">
import { onScopeDispose, ref, shallowRef } from 'vue'
import { useAction } from '../api/action'
import ActionNote from './ActionNote.vue'
import ModalDialog from './ModalDialog.vue'

// Names and numbers in full: for a purpose that is logged, and for two minutes.
const props = defineProps<{ title: string; headings: string[]; reveal: (reason: string) => Promise<string[][]> }>()
const emit = defineEmits<{ close: [] }>()
const TWO_MINUTES = 120_000
const reason = ref('')
const rows = shallowRef<string[][]>()
let timer = 0

const show = useAction(async () => {
  rows.value = await props.reveal(reason.value.trim())
  timer = window.setTimeout(() => emit('close'), TWO_MINUTES)
})
onScopeDispose(() => clearTimeout(timer))
</script>

<template>
  <ModalDialog :title="title" @close="$emit('close')">
    <template v-if="rows">
      <table class="t cards">
        <thead><tr><th v-for="h in headings" :key="h">{{ h }}</th></tr></thead>
        <tbody><tr v-for="(row, i) in rows" :key="i"><td v-for="(cell, j) in row" :key="j" :data-label="headings[j]">{{ cell || '没有留' }}</td></tr></tbody>
      </table>
      <p class="hint">两分钟后自己收起。</p>
      <p class="ends"><button @click="$emit('close')">关闭</button></p>
    </template>
    <form v-else @submit.prevent="show.run">
      <label>查看用途<input v-model="reason" required maxlength="200" placeholder="例如：电话联系，约上门时间" /></label>
      <p class="hint">会留下记录。</p>
      <ActionNote :refused="show.refused.value" />
      <p class="ends"><button type="button" @click="$emit('close')">返回</button> <button class="go" :disabled="show.busy.value">查看</button></p>
    </form>
  </ModalDialog>
</template>
