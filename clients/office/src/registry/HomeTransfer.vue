<script setup lang="ts">
import { reactive, ref } from 'vue'
import { api, want, type Schema } from '../api/client'
import { uploadFiles } from '../api/files'
import ConsequenceList from '../endings/ConsequenceList.vue'
import DateField from '../parts/DateField.vue'
import FileField from '../parts/FileField.vue'
import FormDialog from '../parts/FormDialog.vue'
import { dateOf } from '../words'
import OwnerFields from './OwnerFields.vue'
import { blankOwner, ownersOf, rowsOf, TRANSFER_CAUSES } from './owners'
import { usePreviewed } from './previewed'

// A sale, an inheritance or a gift: the former owners go unless they are kept.
const props = defineProps<{ home: Schema['StaffSheetBody']; hasDeath: boolean }>()
const emit = defineEmits<{ close: []; stored: [home: Schema['StaffSheetBody']] }>()
const owners = ref([...rowsOf(props.home).map((row) => ({ ...row, share: '', removed: true })), blankOwner()])
const files = ref<File[]>([])
const form = reactive({
  cause: (props.hasDeath ? 'inheritance' : '') as keyof typeof TRANSFER_CAUSES,
  transferred_on: '',
  certificate: '',
  reason: '',
})

async function send(dry_run: boolean): Promise<Schema['StaffSheetBody']> {
  const params = { path: { id: props.home.id }, query: { dry_run } }
  const file_ids = dry_run ? [] : await uploadFiles(files.value)
  const body = { ...form, file_ids, owners: ownersOf(owners.value), version: props.home.version }
  return want(api.POST('/api/v1/staff/properties/{id}/transfer', { params, body }))
}
const { preview, submit } = usePreviewed(
  () => [form, owners.value],
  send,
  (home) => emit('stored', home),
)
const typed = { form, owners }
</script>

<template>
  <FormDialog
    :title="'登记过户 ' + home.label"
    :deed="preview ? '登记过户' : '查看影响'"
    stays
    :keep="typed"
    :run="submit"
    @close="$emit('close')"
  >
    <OwnerFields v-model="owners" />
    <label
      >过户方式<select v-model="form.cause" required>
        <option value="" disabled>请选择</option>
        <option v-for="(words, code) in TRANSFER_CAUSES" :key="code" :value="code">{{ words }}</option>
      </select></label
    >
    <DateField v-model="form.transferred_on" label="过户日期" :max="dateOf()" required />
    <label>新不动产权证号<input v-model="form.certificate" maxlength="100" /></label>
    <label>
      过户依据<input v-model="form.reason" required maxlength="200" placeholder="例如：已核对新的不动产权证" />
    </label>
    <FileField v-model="files" class="w" label="证明材料（选填）" />
    <ConsequenceList v-if="preview" :preview="preview" />
  </FormDialog>
</template>
