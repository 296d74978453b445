<script setup lang="ts">
import { computed } from 'vue'
import { want, type Schema } from '../api/client'
import { useEdit } from '../drafts/useEdit'
import ConsequenceList from '../endings/ConsequenceList.vue'
import FormDialog from '../parts/FormDialog.vue'
import FactFields from './FactFields.vue'
import { changedFacts, factsOf } from './facts'
import OwnerFields from './OwnerFields.vue'
import { ownersOf, rowsOf } from './owners'
import { usePreviewed } from './previewed'

// Only what was changed is sent.
const props = defineProps<{ home: Schema['StaffSheetBody'] }>()
const emit = defineEmits<{ close: []; stored: [home: Schema['StaffSheetBody']] }>()
const edit = useEdit(
  () => props.home,
  (home) => ({ facts: factsOf(home), people: rowsOf(home), reason: '' }),
  {
    labels: {
      area_m2: '面积（㎡）',
      area_source: '面积的来源',
      floor: '楼层',
      use: '用途',
      tenure: '产权性质',
      certificate: '不动产权证号',
      people: '产权人',
      label: '姓名',
      name: '姓名',
      phone: '电话',
      document_kind: '证件',
      document: '证件号码',
      share: '份额',
      removed: '移除',
      reason: '更正依据',
    },
    // The form leaves these empty, because they are only known masked.
    others: (home) => ({
      facts: { certificate: home.certificate_masked },
      people: home.owners.map((owner) => ({
        id: owner.id,
        label: owner.name_masked,
        name: owner.name_masked,
        phone: owner.phone_masked,
        document: owner.document_masked,
      })),
      note: home.note_masked,
    }),
  },
)
const { form } = edit
const stored = computed(() => factsOf(edit.record))
const replacesMasked = computed(
  (): boolean => !!form.facts.certificate || form.people.some((row) => row.id && (row.name || row.phone || row.document)),
)

async function send(dry_run: boolean): Promise<Schema['StaffSheetBody']> {
  const { id, version } = edit.record
  const areOwnersChanged = JSON.stringify(form.people) !== JSON.stringify(rowsOf(edit.record))
  const body = {
    ...changedFacts(form.facts, stored.value),
    ...(areOwnersChanged && { owners: ownersOf(form.people) }),
    reason: form.reason.trim(),
    version,
  }
  return want(edit.PATCH('/api/v1/staff/properties/{id}', { params: { path: { id }, query: { dry_run } }, body }))
}
const { preview, submit } = usePreviewed(
  () => [form.facts, form.people, edit.record.version],
  send,
  (home) => emit('stored', home),
)
</script>

<template>
  <FormDialog
    :title="'更正 ' + home.label"
    :deed="preview ? '确认保存' : '保存'"
    stays
    :edit="edit"
    :keep="form"
    :run="submit"
    @close="$emit('close')"
  >
    <FactFields v-model="form.facts" :stored="stored" />
    <OwnerFields v-model="form.people" />
    <label class="w">更正依据<input v-model="form.reason" required maxlength="200" placeholder="例如：不动产权证" /></label>
    <p class="hint w">更正用于改正登记错误；姓名和证件号码都改了的，按产权人变更处理。房屋买卖、继承、赠与，请使用“登记过户”。</p>
    <p v-if="edit.overtaken && replacesMasked" class="hint w">同事若只改了姓名或号码中带 * 的部分，这里看不出来，请先与同事核对。</p>
    <ConsequenceList v-if="preview" :preview="preview" />
  </FormDialog>
</template>
