<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
import { api, want, type Schema } from '../api/client'
import { uploadFiles } from '../api/files'
import { useQuery } from '../api/query'
import NameFields from '../committees/NameFields.vue'
import { listNames, type NamesByRole } from '../committees/names'
import FileField from '../parts/FileField.vue'
import FileLinks from '../parts/FileLinks.vue'
import FormDialog from '../parts/FormDialog.vue'
import LoadState from '../parts/LoadState.vue'
import YuanField from '../parts/YuanField.vue'
import { CODES, dateOf, fullDay } from '../words'
import FormButton from '../parts/FormButton.vue'
import { onAskedForm } from '../way/errand'

// Who keeps an estate after its renovation, and the bodies of its residents.
const props = defineProps<{ id: string }>()
const params = { path: { id: props.id } }
const kept = useQuery(() => want(api.GET('/api/v1/staff/estates/{id}/management', { params })))
const management = computed(() => kept.data.value?.management)
const chosen = computed(() => kept.data.value?.chosen)
const MODES = CODES.management as Record<'self' | 'company', string>
const BODIES = CODES.body_kind as Record<'committee' | 'group', string>
const asked = ref<'' | 'management' | 'body'>('')
const files = ref<File[]>([])
const terms = reactive({ mode: '' as keyof typeof MODES, begins_on: dateOf(), ends_on: '', text: '' })
const own = reactive({ from_residents_fen: 0, from_common_fen: 0 }) // in a year
const hired = reactive({ company: '', fee_area_fen: 0 })
const body = reactive({ kind: '' as keyof typeof BODIES, name: '', members: '' as number | '', set_up_on: '', term_ends_on: '' })
const names = ref<NamesByRole>({})

function ask(form: 'management' | 'body') {
  if (chosen.value) terms.mode = chosen.value.mode
  if (chosen.value?.company) hired.company = chosen.value.company
  files.value = []
  names.value = {}
  asked.value = form
}
onAskedForm(['management'], async () => {
  await kept.refresh() // the form begins from what the owners have chosen
  ask('management')
})

// Residents who manage the estate themselves need a body on record. Its form then comes first, and leads back.
const hasBody = computed(() => kept.data.value?.bodies.some((b) => (!b.ended_on || b.ended_on > dateOf()) && !(b.term_ends_on && b.term_ends_on < dateOf())))
const needsBody = computed(() => terms.mode === 'self' && !hasBody.value)
const leadsBack = ref(false)
function close() {
  asked.value = ''
  leadsBack.value = false
}
async function settle() {
  if (needsBody.value) {
    leadsBack.value = true
    return ask('body')
  }
  const money = terms.mode === 'self' ? own : hired
  await want(api.PUT('/api/v1/staff/estates/{id}/management', { params, body: { ...terms, ends_on: terms.ends_on || undefined, ...money, file_ids: await uploadFiles(files.value) } }))
  await kept.refresh()
}
const ending = reactive({ on: dateOf(), reason: '' })
async function endBody(body_id: string) {
  await want(api.POST('/api/v1/staff/estates/{id}/bodies/{body_id}/end', { params: { path: { ...params.path, body_id } }, body: ending }))
  await kept.refresh()
}
async function addBody() {
  const people = listNames<Schema['NewMember']['office']>(names.value, CODES.member_office).map(({ name, role }) => ({ name, office: role }))
  await want(api.POST('/api/v1/staff/estates/{id}/bodies', { params, body: { ...body, members: Number(body.members), term_ends_on: body.term_ends_on || undefined, people, file_ids: await uploadFiles(files.value) } }))
  await kept.refresh()
  if (leadsBack.value) ask('management')
}
const typed = { body, names }
</script>

<template>
  <section class="card">
    <h2>管理主体 <RouterLink :to="`/estates/${id}/committee`">业委会筹建和名单</RouterLink></h2>
    <LoadState :data="kept.data.value" :failed="kept.failed.value" @again="kept.refresh">
      <p v-if="management">{{ MODES[management.mode] }}{{ management.company && '：' + management.company }}，{{ fullDay(management.begins_on) }}起{{ management.ends_on && '，至' + fullDay(management.ends_on) }} <span class="tag none">{{ CODES.record_source[management.source] }}</span> <RouterLink v-if="management.dismissal_id" :to="'/motions/' + management.dismissal_id">已解聘</RouterLink> <span class="soft">{{ management.text }}</span> <FileLinks :paths="kept.data.value!.file_ids.map((file) => `/api/v1/staff/estates/${id}/management/files/${file}`)" /></p>
      <p v-else class="soft">尚未确定。</p>
      <p v-if="kept.data.value!.task" class="bad">{{ kept.data.value!.task }}。</p>
      <p v-if="chosen" class="soft">业主表决选定：<RouterLink :to="'/motions/' + chosen.vote_id">{{ chosen.company ?? MODES[chosen.mode] }}</RouterLink>（{{ fullDay(chosen.sealed_at) }}封存）</p>
      <div v-for="b in kept.data.value!.bodies" :key="b.id">{{ b.name }}，{{ b.members }} 人，{{ fullDay(b.set_up_on) }}成立{{ b.ended_on ? (b.ended_on > dateOf() ? `，将于${fullDay(b.ended_on)}终止` : '，已经解散') : b.term_ends_on && b.term_ends_on < dateOf() ? '，任期已届满' : '' }} <span class="tag none">{{ CODES.record_source[b.source] }}</span> <FileLinks :paths="b.file_ids.map((file) => `/api/v1/staff/estates/${id}/bodies/${b.id}/files/${file}`)" />
        <FormButton v-if="!b.ended_on || b.ended_on > dateOf()" class="link" words="登记终止" :title="'登记终止：' + b.name" :aria-label="'登记终止：' + b.name" :run="() => endBody(b.id)">
          <label>终止日期<input v-model="ending.on" type="date" required /></label>
          <label class="w">终止原因<input v-model="ending.reason" required maxlength="500" /></label>
        </FormButton>
      </div>
    </LoadState>
    <p class="ends"><button @click="ask('body')">登记业委会、自治小组</button><button @click="ask('management')">登记管理方式</button></p>
    <FormDialog v-if="asked === 'management'" title="登记管理方式" :deed="needsBody ? '先登记自治组织' : '登记'" :stays="needsBody" :keep="{ terms, own, hired }" :run="settle" @close="close">
      <label>方式<select v-model="terms.mode" required><option value="" disabled>请选择</option><option v-for="(words, mode) in MODES" :key="mode" :value="mode">{{ words }}</option></select></label>
      <label>起始日期<input v-model="terms.begins_on" type="date" required /></label>
      <label>到期日（可不填）<input v-model="terms.ends_on" type="date" /></label>
      <template v-if="terms.mode === 'self'">
        <YuanField v-model="own.from_residents_fen" label="居民一年共交" />
        <YuanField v-model="own.from_common_fen" label="公共收益一年" />
      </template>
      <template v-else-if="terms.mode">
        <label>物业公司<input v-model="hired.company" :readonly="!!chosen?.company" required maxlength="100" /></label>
        <YuanField v-model="hired.fee_area_fen" label="物业费，每平方米每月" required />
      </template>
      <label class="w">说明<textarea v-model="terms.text" rows="2" maxlength="2000" placeholder="例如：保洁、门卫、楼道灯" /></label>
      <p v-if="needsBody" class="told w">居民自治须有业主委员会或居民自治小组。登记后回到这张表。</p>
      <FileField v-else v-model="files" class="w" label="合同、决议（照片或者 PDF）" />
    </FormDialog>
    <FormDialog v-if="asked === 'body'" title="登记业委会、自治小组" deed="登记" :stays="leadsBack" :keep="typed" :run="addBody" @close="close">
      <label>种类<select v-model="body.kind" required><option value="" disabled>请选择</option><option v-for="(words, kind) in BODIES" :key="kind" :value="kind">{{ words }}</option></select></label>
      <label>人数<input v-model.number="body.members" type="number" min="1" required /></label>
      <label>名称<input v-model="body.name" required maxlength="100" /></label>
      <label>成立日期<input v-model="body.set_up_on" type="date" required /></label>
      <label>任期届满日<input v-model="body.term_ends_on" type="date" :required="body.kind === 'committee'" /></label>
      <p class="w">成员（本小区居民能看到姓名和职务）：</p>
      <NameFields v-model="names" :roles="CODES.member_office" :required="body.kind === 'committee' ? ['director', 'member'] : []" />
      <FileField v-model="files" class="w" label="选举记录、备案材料" required />
    </FormDialog>
  </section>
</template>

<style scoped>
p a { text-decoration: underline; }
</style>
