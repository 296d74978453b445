<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
import { api, want } from '../api/client'
import { uploadFiles } from '../api/files'
import { shortYuan } from '../funds/till'
import DateField from '../parts/DateField.vue'
import DownloadButton from '../parts/DownloadButton.vue'
import FileField from '../parts/FileField.vue'
import FormDialog from '../parts/FormDialog.vue'
import { dateOf } from '../words'
import type { Home } from './homes'
import type { Plan } from './terms'

// Prints one home's 补偿协议, and enters it once it is signed.
const props = defineProps<{ home: Home; plan: Plan }>()
const emit = defineEmits<{ close: []; changed: [] }>()
const { id, version, works } = props.plan // as the clerk saw them, also if the page is read again
const amount = shortYuan(props.home.compensation!.amount_fen)
const form = reactive({ accept: true, signed_on: dateOf(), after_phone: false })
const files = ref<File[]>([])

/** Only a person can know which of two opposite answers of one day came later. */
const isOrderOpen = computed((): boolean => {
  const { answer, answered_on: day, on_paper: isOnPaper } = props.home.compensation ?? {}
  return day === form.signed_on && !isOnPaper && form.accept !== (answer === 'accepted')
})

const loadPaper = () =>
  api.GET('/api/v1/staff/lift-plans/{id}/compensation.pdf', {
    params: { path: { id: id! }, query: { property_id: props.home.property_id } },
    parseAs: 'blob',
  })

/** The page is read again also after a refusal, because the owner may have answered meanwhile. */
async function store(): Promise<void> {
  const params = { path: { id: id!, property_id: props.home.property_id } }
  const body = { ...form, version, scan_file_ids: await uploadFiles(files.value) }
  try {
    await want(api.PUT('/api/v1/staff/lift-plans/{id}/compensation/{property_id}', { params, body }))
  } finally {
    emit('changed')
  }
}
</script>

<template>
  <FormDialog :title="'登记补偿协议：' + home.label" deed="登记" :run="store" @close="emit('close')">
    <p class="w">
      补偿 <b>{{ amount }}</b> 元{{ works?.place ? '，电梯装在' + works.place : '' }}。
      <DownloadButton class="link" :name="home.label + '补偿协议.pdf'" :load="loadPaper">打印本户的协议</DownloadButton>
    </p>
    <label>
      本户的答复
      <select v-model="form.accept">
        <option :value="true">接受</option>
        <option :value="false">不接受，想再商量</option>
      </select>
    </label>
    <DateField v-model="form.signed_on" label="签字日期" required />
    <FileField v-model="files" class="w" label="已签字的协议（照片或者 PDF，选填）" />
    <label v-if="isOrderOpen" class="w later">
      <input
        v-model="form.after_phone"
        type="checkbox"
        required
      />业主当天在手机上的答复与此相反；这份协议是在那之后签的
    </label>
    <p class="hint w">登记后即算数，不必复核。已绑定的业主可在“消息”里看到，可以否认。</p>
  </FormDialog>
</template>

<style scoped>
.later {
  display: flex;
  align-items: center;
  gap: 8px;
}
.later input {
  width: auto;
  margin: 0;
}
</style>
