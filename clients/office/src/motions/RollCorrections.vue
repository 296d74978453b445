<script setup lang="ts">
import { computed, reactive, ref, watch } from 'vue'
import { useAction } from '../api/action'
import { api, want, type Schema } from '../api/client'
import { uploadFiles } from '../api/files'
import { useQuery } from '../api/query'
import ActionNote from '../parts/ActionNote.vue'
import DeedDialog from '../parts/DeedDialog.vue'
import FileField from '../parts/FileField.vue'
import FileLinks from '../parts/FileLinks.vue'
import FormDialog from '../parts/FormDialog.vue'
import HomeField from '../registry/HomeField.vue'
import RollQuestions from '../registry/RollQuestions.vue'
import { useAskedSection } from '../way/errand'
import { day } from '../words'
import CorrectedHomes from './CorrectedHomes.vue'

// A published roll follows a mended registry only through a correction that the
// server or one person proposes and another applies.
type Correction = Schema['StaffRollCorrectionBody']
const props = defineProps<{ id: string; estateId: string; open: boolean; there: number; changes?: Schema['RegistryDifferences'] }>()
const emit = defineEmits<{ changed: [] }>()
const path = { id: props.id }
const section = useAskedSection('check_roll')
const made = ref(false)
const corrections = useQuery(async () =>
  props.there || made.value ? want(api.GET('/api/v1/staff/motions/{id}/roll-corrections', { params: { path } })) : { items: [], total: 0 },
)
const proposed = computed(() => corrections.data.value?.items.filter((c) => props.open && c.status === 'proposed') ?? [])
const applied = computed(() => corrections.data.value?.items.filter((c) => c.status === 'applied').length ?? 0)
const writing = ref(false)
const refused = ref<Correction>()
const form = reactive({ home: '', reason: '' })
const files = ref<File[]>([])
watch(() => props.there, corrections.refresh)

async function reload(): Promise<void> {
  await corrections.refresh()
  emit('changed')
}
async function propose() {
  const body = { property_ids: [form.home], reason: form.reason, file_ids: await uploadFiles(files.value) }
  await want(api.POST('/api/v1/staff/motions/{id}/roll-corrections', { params: { path }, body }))
  made.value = true
  await reload()
}
const apply = useAction(async (correction_id: string) => {
  try {
    await want(api.POST('/api/v1/staff/motions/{id}/roll-corrections/{correction_id}/apply', { params: { path: { ...path, correction_id } } }))
  } finally {
    await reload()
  }
})
async function refuse(reason: string) {
  try {
    await want(api.POST('/api/v1/staff/motions/{id}/roll-corrections/{correction_id}/refuse', { params: { path: { ...path, correction_id: refused.value!.id } }, body: { reason } }))
  } finally {
    await reload()
  }
}
</script>

<template>
  <section v-if="changes?.retired_homes.length" class="card">
    <h2>已注销的房屋 <small>发布前经两人核实注销，不计入名册</small></h2>
    <p>{{ changes.retired_homes.join('、') }}</p>
  </section>
  <section v-if="open || corrections.data.value?.total" ref="section" class="card">
    <h2>名册更正 <small>房屋登记改了，系统随即提出，由另一人复核{{ applied ? `。已经更正 ${applied} 次` : '' }}</small><button v-if="open" class="link propose" @click="writing = true">提出更正</button></h2>
    <details v-if="changes?.renumbered.length">
      <summary>{{ changes.renumbered.length }} 户改了门牌，本次表决沿用原门牌，无须更正</summary>
      <p v-for="d in changes.renumbered" :key="d.property_id">{{ d.label }}　{{ d.message }}</p>
    </details>
    <div v-for="c in proposed" :key="c.id" class="told">
      <CorrectedHomes :changes="c.changes" />
      <p class="soft">{{ day(c.proposed_at) }}提出：{{ c.reason }} <FileLinks :paths="c.file_ids.map((file) => `/api/v1/staff/motions/${id}/roll-corrections/${c.id}/files/${file}`)" /></p>
      <p v-if="c.lost_ballots">更正后，已经投的 {{ c.lost_ballots }} 张票不再计入。房屋还在名册上的，纸质票须照原件重新录入。</p>
      <p v-if="c.blocked"><b>{{ c.blocked }}。</b></p>
      <RollQuestions v-if="c.questions" :estate="estateId" :questions="c.questions" :recheck="reload" />
      <p v-if="c.own && c.automatic" class="ends">请同事登录复核。登记改错了的，改回去就不再提出。</p>
      <p v-else-if="c.own" class="ends"><span>请同事登录复核</span><button @click="refused = c">撤回</button></p>
      <p v-else class="ends"><button @click="refused = c">不更正</button><button v-if="!c.blocked" class="go" :disabled="apply.busy.value" @click="apply.run(c.id)">复核无误，更正</button></p>
    </div>
    <ActionNote :refused="apply.refused.value" />
    <FormDialog v-if="writing" title="提出名册更正" deed="提出" :run="propose" @close="writing = false">
      <p class="hint w">用于发布前就已变更、但登记时没有写日期的产权人。这一户按房屋页面现在的登记更正。</p>
      <HomeField v-model="form.home" :estate-id="estateId" />
      <label class="w">更正原因（向业主公布）<input v-model="form.reason" required maxlength="200" placeholder="例如：发布前已经过户" /></label>
      <FileField v-model="files" class="w" label="证明材料（照片或者 PDF）" />
    </FormDialog>
    <DeedDialog v-if="refused" :title="refused.own ? '撤回这项更正？' : '不更正名册？'" :deed="refused.own ? '撤回' : '不更正'" stay="返回" :reason="refused.own ? '原因' : '原因（印在结果公告上）'" :run="refuse" @close="refused = undefined" />
  </section>
</template>

<style scoped>
.told { margin-bottom: 8px; }
.ends { align-items: center; }
.propose { margin-left: auto; font-size: 13px; font-weight: 400; }
</style>
