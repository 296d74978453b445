<script setup lang="ts">
import { reactive, ref } from 'vue'
import { api, want, type Schema } from '../api/client'
import FormDialog from '../parts/FormDialog.vue'
import { CODES } from '../words'

const props = defineProps<{ page: Schema['StaffHomePage']; refresh: () => Promise<unknown> }>()
defineEmits<{ close: [] }>()
const { id, version, other_phones_masked: otherPhones } = props.page.home
const occupancy = ref(props.page.home.occupancy ?? ('' as const))
const owners = reactive(props.page.contacts.map((owner) => ({ ...owner, address: '', removed: false })))
const phones = reactive({ add_other_phones: '', remove_other_phones: [] as number[] })

async function save() {
  const addresses = owners
    .filter((owner) => owner.address || owner.removed)
    .map((owner) => ({ owner_id: owner.owner_id, address: owner.removed ? '' : owner.address }))
  const body = { occupancy: occupancy.value, addresses, ...phones, version }
  await want(api.PATCH('/api/v1/staff/properties/{id}/contacts', { params: { path: { id } }, body }))
  await props.refresh()
}
</script>

<template>
  <FormDialog :title="'居住与联系 ' + page.home.label" deed="保存" :run="save" @close="$emit('close')">
    <label class="w">
      居住情况
      <select v-model="occupancy">
        <option value="">不明</option>
        <option v-for="(words, code) in CODES.occupancy" :key="code" :value="code">{{ words }}</option>
      </select>
    </label>
    <div v-for="owner in owners" :key="owner.owner_id" class="w">
      <label>
        {{ owner.name_masked }}的通讯地址
        <input
          v-model.trim="owner.address"
          maxlength="200"
          autocomplete="off"
          :disabled="owner.removed"
          :placeholder="owner.address_masked ? owner.address_masked + '（不改则留空）' : '能收到挂号信的地址'"
        />
      </label>
      <label v-if="owner.address_masked" class="remove"
        ><input v-model="owner.removed" type="checkbox" />删除这个地址</label
      >
    </div>
    <div class="w">
      <label>
        添加本户其他电话
        <input v-model.trim="phones.add_other_phones" autocomplete="off" placeholder="几个号码用顿号分开" />
      </label>
      <label v-for="(phone, i) in otherPhones" :key="i" class="remove">
        <input v-model="phones.remove_other_phones" type="checkbox" :value="i" />删除 {{ phone }}
      </label>
    </div>
  </FormDialog>
</template>

<style scoped>
.remove {
  margin-top: 6px;
}
.remove input {
  display: inline;
  width: auto;
  margin: 0 6px 0 0;
}
</style>
