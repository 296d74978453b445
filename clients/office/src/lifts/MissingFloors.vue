<script setup lang="ts">
import { computed, shallowRef } from 'vue'
import { useAction } from '../api/action'
import { api, want, type Schema } from '../api/client'
import ConflictNote from '../drafts/ConflictNote.vue'
import { useEdit, type RecordEdit } from '../drafts/useEdit'
import FormDialog from '../parts/FormDialog.vue'

// Floors proposed from room numbers. They enter the registry only when the clerk confirms them.
type Missing = { property_id: string; label: string; proposed_floor?: number | null }
type FloorEdit = RecordEdit<Schema['StaffSheetBody'], { floor: string }>
type Row = { label: string; edit: FloorEdit }
// showsProposals: the page shows the proposed floors, so that one press can confirm them.
const props = defineProps<{ homes: Missing[]; showsProposals?: boolean }>()
const emit = defineEmits<{ stored: [] }>()
const rows = shallowRef<Row[]>() // each home has its own version
const noted = computed((): FloorEdit[] => {
  const overtaken = (rows.value ?? []).map((row) => row.edit).filter((edit) => edit.overtaken)
  const changed = overtaken.filter((edit) => edit.conflicts.length || edit.overtaken!.changes.length)
  return changed.length ? changed : overtaken.slice(0, 1)
})
const floorOf = (home: Schema['StaffSheetBody']): string => String(home.floor ?? '')

async function openRow({ property_id: id, label, proposed_floor }: Missing) {
  const home = await want(api.GET('/api/v1/staff/properties/{id}', { params: { path: { id } } }))
  const edit = useEdit(
    () => home,
    (stored) => ({ floor: floorOf(stored) }),
    { labels: { floor: label + '的楼层' } },
  )
  edit.form.floor ||= String(proposed_floor ?? '')
  return { label, edit }
}
const propose = useAction(async () => (rows.value = await Promise.all(props.homes.map(openRow))))

async function storeFloor(edit: FloorEdit): Promise<void> {
  if (!edit.form.floor || edit.form.floor === floorOf(edit.record)) return
  const params = { path: { id: edit.record.id } }
  const body = { floor: Number(edit.form.floor), reason: '编制加装电梯方案时核对楼层' }
  edit.advance(await want(edit.PATCH('/api/v1/staff/properties/{id}', { params, body })))
}

/** Tries every home, so that one press finds all conflicts. */
async function store(all = rows.value!): Promise<void> {
  const failures: unknown[] = []
  for (const { edit } of all) await storeFloor(edit).catch((failure) => failures.push(failure))
  if (failures.length) throw failures[0]
}

const mayConfirm = computed(() => props.showsProposals && props.homes.every((home) => home.proposed_floor))
const confirm = useAction(async () => {
  try {
    await store(await Promise.all(props.homes.map(openRow)))
  } finally {
    emit('stored') // some floors may be stored although others were refused
  }
})
const refused = computed(() => propose.refused.value ?? confirm.refused.value)

function close(): void {
  rows.value = undefined
  emit('stored')
}
</script>

<template>
  <span v-if="homes.length" class="amber">
    {{ homes.length }} 户楼层待核对
    <button v-if="mayConfirm" type="button" class="confirm" :disabled="confirm.busy.value" @click="confirm.run()">
      楼层没错，写入名册
    </button>
    <button type="button" class="link" @click="propose.run()">{{ mayConfirm ? '逐户修改' : '按房号补全楼层' }}</button>
    <span v-if="refused" class="late" role="alert">{{ refused.message }}</span>
  </span>
  <Teleport to="body">
    <FormDialog v-if="rows" title="核对楼层" deed="确认并写入名册" :run="() => store()" @close="close">
      <p class="w">以下楼层按房号推测，请逐户核对：单元入口所在的一层为 1 层。留空的不写入。</p>
      <div class="w rooms">
        <label v-for="{ label, edit } in rows" :key="edit.record.id">
          {{ label }}
          <input v-model.trim="edit.form.floor" pattern="-?\d{1,3}" title="整数，入口以下写负数" placeholder="请填写" />
        </label>
      </div>
      <ConflictNote v-for="edit in noted" :key="edit.record.id" :edit="edit" />
    </FormDialog>
  </Teleport>
</template>

<style scoped>
.confirm {
  margin: 0 10px 0 6px;
  padding: 3px 12px;
}
.rooms {
  display: grid;
  grid-template-columns: repeat(4, 1fr);
  gap: 8px;
}
</style>
