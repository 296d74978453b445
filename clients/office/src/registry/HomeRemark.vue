<script setup lang="ts">
import { computed, ref } from 'vue'
import { want, type Schema } from '../api/client'
import { useEdit } from '../drafts/useEdit'
import FormDialog from '../parts/FormDialog.vue'
import OwnerDeath from './OwnerDeath.vue'

// A home's remark, with the act that it calls for.
const props = defineProps<{ page: Schema['StaffHomePage']; refresh: () => Promise<unknown> }>()
defineEmits<{ transfer: [] }>()
const home = computed(() => props.page.home)
const living = computed(() => home.value.owners.filter((o) => o.kind !== 'organisation' && !props.page.deaths?.[o.id]))
const isOpen = ref(false)
const edit = useEdit(
  () => home.value,
  ({ note_masked }) => ({ note: note_masked ?? '' }),
)
const { form } = edit

function open(): void {
  edit.open()
  isOpen.value = true
}

async function save(): Promise<void> {
  const { id, version } = edit.record
  const body = { ...form, version, reason: '修改备注' }
  await want(edit.PATCH('/api/v1/staff/properties/{id}', { params: { path: { id } }, body }))
  await props.refresh()
}
</script>

<template>
  <section class="card" aria-label="备注">
    <h2>备注</h2>
    <p class="remark">
      <span :class="{ soft: !home.note_masked }">{{ home.note_masked || '没有备注' }}</span>
      <button v-if="!home.retired_at" class="link" @click="open">修改备注</button>
    </p>
    <div v-if="page.note_hints?.includes('death')" class="told pending">
      备注提到去世，尚未登记或尚未复核，打印时仍印其姓名。
      <div v-for="owner in living" :key="owner.id">
        {{ owner.name_masked }} <OwnerDeath :home-id="home.id" :owner="owner" />
      </div>
    </div>
    <div v-if="page.note_hints?.includes('sale')" class="told pending">
      备注提到已卖或过户，此后没有过户记录。
      <button class="link" @click="$emit('transfer')">登记过户</button>
    </div>
    <p v-if="page.note_hints" class="hint">请先核实。不属实或者说的不是现在的产权人的，修改备注即可消除提醒。</p>
    <FormDialog
      v-if="isOpen"
      :title="'修改备注 ' + home.label"
      deed="保存"
      :edit="edit"
      :run="save"
      @close="isOpen = false"
    >
      <label class="w">备注<textarea v-model="form.note" rows="4" /></label>
      <p class="hint w">带 * 的号码保持原样，保存后仍是原来的完整号码；要换号码，请删去后填写完整的新号码。</p>
    </FormDialog>
  </section>
</template>

<style scoped>
.remark {
  overflow-wrap: anywhere;
}
.remark .link {
  margin-left: 12px;
}
.pending {
  display: flex;
  flex-wrap: wrap;
  gap: 4px 16px;
  align-items: baseline;
  margin: 8px 0;
}
</style>
