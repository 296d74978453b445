<script setup lang="ts">
import { reactive, ref } from 'vue'
import { api, want } from '../api/client'
import EndingButton from '../endings/EndingButton.vue'
import type { Ending, EndingFields } from '../endings/endings'

// The buttons that renumber or retire a home.
const props = defineProps<{ home: { id: string; label: string; building: string; unit: string; room: string } }>()
defineEmits<{ changed: [] }>()

const address = reactive({ building: '', unit: '', room: '' })
type Cause = 'duplicate' | 'demolished' | 'joined'
const cause = ref<Cause | ''>('')

function fillAddress(): void {
  const { building, unit, room } = props.home
  Object.assign(address, { building, unit, room })
}

function renumber(fields: EndingFields, dry_run: boolean): Promise<Ending> {
  const params = { path: { id: props.home.id }, query: { dry_run } }
  return want(api.POST('/api/v1/staff/properties/{id}/renumber', { params, body: { ...fields, ...address } }))
}

function retire(fields: EndingFields, dry_run: boolean): Promise<Ending> {
  const params = { path: { id: props.home.id }, query: { dry_run } }
  const body = { ...fields, cause: cause.value as Cause }
  return want(api.POST('/api/v1/staff/properties/{id}/retire', { params, body }))
}
</script>

<template>
  <EndingButton
    words="更改门牌"
    :title="'更改门牌：' + home.label"
    papers="证明材料（选填）"
    :send="renumber"
    @open="fillAddress"
    @done="$emit('changed')"
  >
    <p class="hint w">只改这一户。整栋或整个单元换号，请到小区页面办理。</p>
    <label>楼栋<input v-model="address.building" maxlength="60" /></label>
    <label>单元<input v-model="address.unit" maxlength="60" /></label>
    <label>房号<input v-model="address.room" required maxlength="60" /></label>
  </EndingButton>
  <EndingButton
    words="注销房屋"
    :title="'注销房屋：' + home.label"
    papers="证明材料（选填）"
    :send="retire"
    @done="$emit('changed')"
  >
    <label>
      事由
      <select v-model="cause" required>
        <option value="" disabled>请选择</option>
        <option value="duplicate">重复登记</option>
        <option value="demolished">已拆除</option>
        <option value="joined">并入其他房屋</option>
      </select>
    </label>
    <p v-if="cause === 'joined'" class="hint w">面积不会自动合并，请另行更正保留的那一户。</p>
  </EndingButton>
</template>
