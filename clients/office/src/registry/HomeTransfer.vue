<script setup lang="ts">
import { reactive, ref } from 'vue'
import { api, want, type Schema } from '../api/client'
import FormDialog from '../parts/FormDialog.vue'
import { dateOf } from '../words'
import OwnerFields from './OwnerFields.vue'
import { blankOwner, ownersOf, rowsOf } from './owners'

// A sale, an inheritance or a gift: the former owners go unless they are kept.
const props = defineProps<{ home: Schema['StaffSheetBody'] }>()
const emit = defineEmits<{ close: []; stored: [votes: string[]] }>()
const owners = ref([...rowsOf(props.home).map((row) => ({ ...row, share: '', removed: true })), blankOwner()])
const form = reactive({ transferred_on: dateOf(), certificate: '', reason: '' })

async function store() {
  const params = { path: { id: props.home.id } }
  const body = { ...form, owners: ownersOf(owners.value), version: props.home.version }
  const done = await want(api.POST('/api/v1/staff/properties/{id}/transfer', { params, body }))
  emit('stored', done.votes_unchanged?.map((vote) => vote.title) ?? [])
}
</script>

<template>
  <FormDialog :title="'登记过户 ' + home.label" deed="登记过户" :run="store" @close="$emit('close')">
    <OwnerFields v-model="owners" />
    <label>过户日期<input v-model="form.transferred_on" type="date" :max="dateOf()" required /></label>
    <label>新不动产权证号<input v-model="form.certificate" maxlength="100" /></label>
    <label class="w">
      过户依据<input v-model="form.reason" required maxlength="200" placeholder="例如：买卖，已核对新的不动产权证" />
    </label>
    <p class="hint w">
      原产权人在手机上的绑定须重新核实；产权人全部变更的，其家属的绑定也须重新核实。已发布的表决不受影响。
      原产权人已签的电梯方案和已认缴的出资不随过户改变，请与新产权人核对。
    </p>
  </FormDialog>
</template>
