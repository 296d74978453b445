<script setup lang="ts">
import { reactive, ref } from 'vue'
import { api, want } from '../api/client'
import DateField from '../parts/DateField.vue'
import DeedDialog from '../parts/DeedDialog.vue'
import { readNames } from '../parts/nameList'
import NamesInput from '../parts/NamesInput.vue'
import { dateOf } from '../words'
import type { Counted } from './result'

// Records a lot that was drawn before witnesses. The program draws none itself.
const props = defineProps<{ id: string; tied: Counted[]; seats: number }>()
const emit = defineEmits<{ drawn: [] }>()
const asking = ref(false)
const form = reactive({ drawn: [] as string[], drawn_on: dateOf(), witnesses: '' })

async function record() {
  const body = { ...form, witnesses: readNames(form.witnesses).names }
  await want(api.POST('/api/v1/staff/motions/{id}/lot', { params: { path: { id: props.id } }, body }))
  emit('drawn')
}
</script>

<template>
  <button @click="asking = true">登记抽签结果</button>
  <DeedDialog v-if="asking" title="登记抽签结果" deed="登记" stay="取消" :run="record" @close="asking = false">
    <p>请勾选抽中的 {{ seats }} 名候选人。抽签结果载入结果公告，登记后不能更改。</p>
    <div class="ticks">
      <label v-for="c in tied" :key="c.code"
        ><input v-model="form.drawn" type="checkbox" :value="c.code" /> {{ c.label }}</label
      >
    </div>
    <div class="form">
      <DateField v-model="form.drawn_on" label="抽签日期" required />
      <label>见证人（至少两人）<NamesInput v-model="form.witnesses" required placeholder="姓名之间用顿号隔开" /></label>
    </div>
  </DeedDialog>
</template>
