<script setup lang="ts">
import { ref } from 'vue'
import { api, want, type Schema } from '../api/client'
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
const stored = factsOf(props.home)
const facts = ref({ ...stored })
const owners = ref(rowsOf(props.home))
const ownersBefore = JSON.stringify(owners.value)
const reason = ref('')

async function send(dry_run: boolean): Promise<Schema['StaffSheetBody']> {
  const body = {
    ...changedFacts(facts.value, stored),
    ...(JSON.stringify(owners.value) !== ownersBefore && { owners: ownersOf(owners.value) }),
    reason: reason.value.trim(),
    version: props.home.version,
  }
  return want(api.PATCH('/api/v1/staff/properties/{id}', { params: { path: { id: props.home.id }, query: { dry_run } }, body }))
}
const { preview, submit } = usePreviewed(() => [facts.value, owners.value], send, (home) => emit('stored', home))
const typed = { facts, owners, reason }
</script>

<template>
  <FormDialog :title="'更正 ' + home.label" :deed="preview ? '确认保存' : '保存'" stays :keep="typed" :run="submit" @close="$emit('close')">
    <FactFields v-model="facts" :stored="stored" />
    <OwnerFields v-model="owners" />
    <label class="w">更正依据<input v-model="reason" required maxlength="200" placeholder="例如：不动产权证" /></label>
    <p class="hint w">更正用于改正登记错误；姓名和证件号码都改了的，按产权人变更处理。房屋买卖、继承、赠与，请使用“登记过户”。</p>
    <ConsequenceList v-if="preview" :preview="preview" />
  </FormDialog>
</template>
