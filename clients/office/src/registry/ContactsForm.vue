<script setup lang="ts">
import { computed, watch } from 'vue'
import { want, type Schema } from '../api/client'
import { useEdit } from '../drafts/useEdit'
import FormDialog from '../parts/FormDialog.vue'
import { CODES } from '../words'

const props = defineProps<{ page: Schema['StaffHomePage']; refresh: () => Promise<unknown> }>()
defineEmits<{ close: [] }>()
const edit = useEdit(
  () => props.page,
  ({ home, contacts }) => ({
    occupancy: home.occupancy ?? ('' as const),
    people: contacts.map(({ owner_id, name_masked, address_masked }) => ({
      id: owner_id,
      label: name_masked,
      address_masked,
      address: '',
      removed: false,
    })),
    add_other_phones: '',
    remove_other_phones: [] as number[],
  }),
  {
    labels: {
      occupancy: '居住情况',
      people: '产权人',
      label: '姓名',
      address_masked: '通讯地址',
      address: '通讯地址',
      removed: '删除地址',
      add_other_phones: '添加的电话',
      remove_other_phones: '删除的电话',
    },
    others: ({ home, contacts }) => ({
      本户其他电话: home.other_phones_masked,
      people: contacts.map((owner) => ({
        id: owner.owner_id,
        label: owner.name_masked,
        address: owner.address_masked,
      })),
    }),
  },
)
const { form } = edit
const otherPhones = computed((): string[] => edit.record.home.other_phones_masked ?? [])

// Numbers are removed by their position, which a colleague's change may have moved.
watch(otherPhones, (now, before) => {
  const moved = form.remove_other_phones.map((i) => (now[i] === before[i] ? i : now.indexOf(before[i]!)))
  form.remove_other_phones = moved.filter((i) => i >= 0)
})

async function save(): Promise<void> {
  const { people, ...fields } = form
  const addresses = people
    .filter((owner) => owner.address || owner.removed)
    .map((owner) => ({ owner_id: owner.id, address: owner.removed ? '' : owner.address }))
  const { id, version } = edit.record.home
  const body = { ...fields, addresses, version }
  await want(edit.PATCH('/api/v1/staff/properties/{id}/contacts', { params: { path: { id } }, body }))
  await props.refresh()
}
</script>

<template>
  <FormDialog :title="'居住与联系 ' + page.home.label" deed="保存" :edit="edit" :run="save" @close="$emit('close')">
    <label class="w">
      居住情况
      <select v-model="form.occupancy">
        <option value="">不明</option>
        <option v-for="(words, code) in CODES.occupancy" :key="code" :value="code">{{ words }}</option>
      </select>
    </label>
    <div v-for="owner in form.people" :key="owner.id" class="w">
      <label>
        {{ owner.label }}的通讯地址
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
        <input v-model.trim="form.add_other_phones" autocomplete="off" placeholder="几个号码用顿号分开" />
      </label>
      <label v-for="(phone, i) in otherPhones" :key="i" class="remove">
        <input v-model="form.remove_other_phones" type="checkbox" :value="i" />删除 {{ phone }}
      </label>
    </div>
    <p v-if="edit.overtaken && form.people.some((owner) => owner.address)" class="hint w">
      同事若只改了地址中不显示的部分，这里看不出来，请先与同事核对。
    </p>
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
