<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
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
import { useAskedSection } from '../way/errand'
import { area, day } from '../words'

// A published roll follows a mended registry only through a correction that one
// person proposes and another applies.
type Correction = Schema['StaffRollCorrectionBody']
const props = defineProps<{ id: string; estateId: string; open: boolean; there: number; changes?: Schema['RegistryDifferences'] }>()
const emit = defineEmits<{ changed: [] }>()
const path = { id: props.id }
const section = useAskedSection('check_roll')
const made = ref(false)
const corrections = useQuery(async () =>
  props.there || made.value ? want(api.GET('/api/v1/staff/motions/{id}/roll-corrections', { params: { path } })) : { items: [], total: 0 },
)
const proposed = computed(() => corrections.data.value?.items.filter((c) => c.status === 'proposed') ?? [])
const applied = computed(() => corrections.data.value?.items.filter((c) => c.status === 'applied').length ?? 0)
const writing = ref(false)
const refused = ref<Correction>()
const form = reactive({ home: '', reason: '' })
const files = ref<File[]>([])
const toCorrect = computed(() => props.changes?.to_correct.filter((d) => !proposed.value.some((c) => c.changes.some((h) => h.property_id === d.property_id))))
const chosen = ref<Schema['RegistryOutdatedHome']>()

function write(difference?: Schema['RegistryOutdatedHome']) {
  chosen.value = difference
  form.home = difference?.property_id ?? ''
  writing.value = true
}
async function propose() {
  const body = { property_ids: [form.home], reason: form.reason, file_ids: await uploadFiles(files.value) }
  await want(api.POST('/api/v1/staff/motions/{id}/roll-corrections', { params: { path }, body }))
  made.value = true
  await corrections.refresh()
  emit('changed')
}
const apply = useAction(async (correction_id: string) => {
  await want(api.POST('/api/v1/staff/motions/{id}/roll-corrections/{correction_id}/apply', { params: { path: { ...path, correction_id } } }))
  await corrections.refresh()
  emit('changed')
})
async function refuse(reason: string) {
  await want(api.POST('/api/v1/staff/motions/{id}/roll-corrections/{correction_id}/refuse', { params: { path: { ...path, correction_id: refused.value!.id } }, body: { reason } }))
  await corrections.refresh()
  emit('changed')
}
const size = (m2: number | null) => (m2 === null ? '没有' : area(m2) + ' ㎡')
</script>

<template>
  <section v-if="changes?.retired_homes.length" class="card">
    <h2>已注销的房屋 <small>发布前经两人核实注销，不计入名册</small></h2>
    <p>{{ changes.retired_homes.join('、') }}</p>
  </section>
  <section v-if="open || corrections.data.value?.total" ref="section" class="card">
    <h2>名册更正 <small>名册发布时固定；登记有误的，由一人提出、另一人复核后更正{{ applied ? `。已经更正 ${applied} 次` : '' }}</small><button v-if="open" class="link propose" @click="write()">提出更正</button></h2>
    <p v-for="d in toCorrect" :key="d.property_id" class="told"><b>{{ d.label }}</b>　{{ d.message }}。<button v-if="open" class="link" :aria-label="'更正这一户：' + d.label" @click="write(d)">更正这一户</button></p>
    <details v-if="changes?.renumbered.length">
      <summary>{{ changes.renumbered.length }} 户改了门牌，本次表决沿用原门牌，无须更正</summary>
      <p v-for="d in changes.renumbered" :key="d.property_id">{{ d.label }}　{{ d.message }}</p>
    </details>
    <div v-for="c in proposed" :key="c.id" class="told">
      <p v-for="h in c.changes" :key="h.property_id"><b>{{ h.label }}</b>　{{ h.owners_before_masked || '没有' }}，{{ size(h.area_before_m2) }} → {{ h.owners_after_masked || '没有' }}，{{ size(h.area_after_m2) }}</p>
      <p class="soft">{{ day(c.proposed_at) }}提出：{{ c.reason }} <FileLinks :paths="c.file_ids.map((file) => `/api/v1/staff/motions/${id}/roll-corrections/${c.id}/files/${file}`)" /></p>
      <p v-if="c.own" class="ends"><span>请同事登录复核</span><button @click="refused = c">撤回</button></p>
      <p v-else class="ends"><button @click="refused = c">不更正</button><button class="go" :disabled="apply.busy.value" @click="apply.run(c.id)">复核无误，更正</button></p>
    </div>
    <ActionNote :refused="apply.refused.value" />
    <FormDialog v-if="writing" title="提出名册更正" deed="提出" :run="propose" @close="writing = false">
      <p v-if="chosen" class="w"><b>{{ chosen.label }}</b>　{{ chosen.message }}。</p>
      <p v-else class="hint w">请先在房屋页面更正登记信息，再提出名册更正。</p>
      <HomeField v-if="!chosen" v-model="form.home" :estate-id="estateId" />
      <label class="w">更正原因（向业主公布）<input v-model="form.reason" required maxlength="500" placeholder="例如：不动产权证登记的面积不同" /></label>
      <FileField v-model="files" class="w" label="证明材料（照片或者 PDF）" />
    </FormDialog>
    <DeedDialog v-if="refused" :title="refused.own ? '撤回这项更正？' : '不更正名册？'" :deed="refused.own ? '撤回' : '不更正'" stay="返回" reason="原因" :run="refuse" @close="refused = undefined" />
  </section>
</template>

<style scoped>
.told { margin-bottom: 8px; }
.ends { align-items: center; }
.propose { margin-left: auto; font-size: 13px; font-weight: 400; }
</style>
