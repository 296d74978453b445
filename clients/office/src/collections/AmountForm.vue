<script setup lang="ts">
import { want, type Schema } from '../api/client'
import { useEdit } from '../drafts/useEdit'
import ChoiceBar from '../parts/ChoiceBar.vue'
import FormDialog from '../parts/FormDialog.vue'
import YuanField from '../parts/YuanField.vue'
import { toDraft, type Detail } from './collection'

// Exempts a home or takes that back; after the publication it also corrects the home's amount.
type Home = Schema['AskedHomeBody']
const props = defineProps<{ collection: Detail; home: Home }>()
const emit = defineEmits<{ close: []; stored: [] }>()
const isDraft = props.collection.status === 'draft'
const path = { id: props.collection.id, property_id: props.home.property_id }
const CHOICES = { pays: '出资', exempt: '免交' }
type Form = { choice: keyof typeof CHOICES; asked_fen: number; reason: string }

/** A draft holds its exemptions itself, and its homes are only calculated. */
function formOf(record: Detail | Home): Form {
  if ('exemptions' in record) {
    const exemption = record.exemptions.find((e) => e.property_id === path.property_id)
    return { choice: exemption ? 'exempt' : 'pays', asked_fen: 0, reason: exemption?.reason ?? '' }
  }
  return { choice: record.exempt ? 'exempt' : 'pays', asked_fen: record.asked_fen || record.standard_fen, reason: '' }
}

const edit = useEdit((): Detail | Home => (isDraft ? props.collection : props.home), formOf, {
  labels: { choice: '是否出资', asked_fen: '应出金额' },
  values: { choice: CHOICES },
})
const { form } = edit
form.choice = isDraft && !props.home.exempt ? 'exempt' : 'pays'

async function store() {
  const { record } = edit
  const { choice, reason } = form
  if ('exemptions' in record) {
    const exemptions = record.exemptions.filter((e) => e.property_id !== path.property_id)
    if (choice === 'exempt') exemptions.push({ property_id: path.property_id, reason })
    const body = { ...toDraft(record), exemptions }
    await want(edit.PUT('/api/v1/staff/collections/{id}', { params: { path: { id: path.id } }, body }))
  } else {
    const body = { asked_fen: choice === 'exempt' ? 0 : form.asked_fen, reason }
    await want(edit.PUT('/api/v1/staff/collections/{id}/homes/{property_id}', { params: { path }, body }))
  }
  emit('stored')
}
</script>

<template>
  <FormDialog :title="home.label + ' 的应出金额'" deed="保存" :edit="edit" :run="store" @close="$emit('close')">
    <div class="w"><ChoiceBar v-model="form.choice" :choices="CHOICES" label="是否出资" /></div>
    <YuanField v-if="!isDraft && form.choice === 'pays'" v-model="form.asked_fen" label="应出金额" required />
    <label v-if="!isDraft || form.choice === 'exempt'" class="w"
      >原因（本户可查阅）<input v-model="form.reason" required maxlength="200"
    /></label>
    <p class="hint w">
      其他住户的金额不变。<template v-if="!isDraft"
        >本户已绑定的业主可在手机的“消息”里看到；多交的可以退还，已认缴的金额不会调高。</template
      >
    </p>
  </FormDialog>
</template>
