<script setup lang="ts">
import { ref, shallowRef, watch } from 'vue'
import { useAction } from '../api/action'
import { api, want } from '../api/client'
import ActionNote from '../parts/ActionNote.vue'
import ModalDialog from '../parts/ModalDialog.vue'
import { fullDay } from '../words'

// Whether the ballot of a receipt number (回执号) is stored and still stands; never what it says.
const props = defineProps<{ id: string }>()
defineEmits<{ close: [] }>()
const typed = ref('')
const found = shallowRef<{ homes: string; at: string; current: boolean }[]>()
watch(typed, () => (found.value = undefined))

const find = useAction(async () => {
  const params = { path: { id: props.id, number: typed.value.normalize('NFKC').replace(/[\s-]/g, '') } }
  const { items } = await want(api.GET('/api/v1/staff/motions/{id}/receipt-numbers/{number}', { params }))
  found.value = items.map((b) => ({
    homes: b.properties.map((p) => p.label).join('、'),
    at: b.cast_at,
    current: b.current,
  }))
})
</script>

<template>
  <ModalDialog title="查询回执号" @close="$emit('close')">
    <form @submit.prevent="find.run">
      <label>回执号<input v-model="typed" required maxlength="20" autocomplete="off" /></label>
      <p class="hint">请先向来电人核对门牌。查询结果不显示投票内容。</p>
      <div role="status">
        <p v-for="(ballot, i) in found" :key="i" class="told" :class="{ ok: ballot.current }">
          <b>{{ ballot.homes }}</b> {{ fullDay(ballot.at) }} 提交，{{
            ballot.current ? '是该户现行的一票' : '已不是该户现行的一票'
          }}。
        </p>
        <p v-if="found?.length === 0" class="told">
          本次表决中没有这个回执号。请核对号码；号码无误的，请业主保存回执并向街道反映。
        </p>
      </div>
      <ActionNote :refused="find.refused.value" />
      <p class="ends">
        <button type="button" @click="$emit('close')">关闭</button
        ><button class="go" :disabled="find.busy.value">查询</button>
      </p>
    </form>
  </ModalDialog>
</template>

<style scoped>
.told {
  margin-top: 8px;
}
</style>
