<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
import { api, want, type Schema } from '../api/client'
import { uploadFiles } from '../api/files'
import CorrectButton from '../corrections/CorrectButton.vue'
import DateField from '../parts/DateField.vue'
import DownloadButton from '../parts/DownloadButton.vue'
import FileField from '../parts/FileField.vue'
import FileLinks from '../parts/FileLinks.vue'
import FormButton from '../parts/FormButton.vue'
import { CODES, dateOf, fullDay } from '../words'
import MemberTable from './MemberTable.vue'
import NameFields from './NameFields.vue'
import { listNames, type NamesByRole } from './names'

// One committee or group: its term, its filing and its members.
const props = defineProps<{ estateId: string; body: Schema['BodyView'] }>()
const emit = defineEmits<{ changed: [] }>()
const params = { path: { id: props.estateId, body_id: props.body.id } }
const state = computed(() => {
  const { ended_on, stands } = props.body
  return ended_on ? (stands ? '在任，将于' : '') + fullDay(ended_on) + '终止' : stands ? '在任' : '任期已届满'
})
const papers = computed(() =>
  props.body.file_ids.map((file) => `/api/v1/staff/estates/${props.estateId}/bodies/${props.body.id}/files/${file}`),
)
const form = reactive({ recorded_on: '', term_ends_on: '', reason: '' })
const names = ref<NamesByRole>({})
const files = ref<File[]>([])

function open(recordedOn = '') {
  Object.assign(form, { recorded_on: recordedOn, term_ends_on: props.body.term_ends_on ?? '', reason: '' })
  names.value = {}
  files.value = []
}
async function store() {
  const listed = listNames<Schema['NewMember']['office']>(names.value, CODES.member_office)
  const body = {
    recorded_on: form.recorded_on || undefined,
    term_ends_on: form.term_ends_on || undefined,
    reason: form.reason,
    people: listed.map(({ name, role }) => ({ name, office: role })),
    file_ids: await uploadFiles(files.value),
  }
  await want(api.PATCH('/api/v1/staff/estates/{id}/bodies/{body_id}', { params, body }))
  emit('changed')
}
const printFiling = () => api.GET('/api/v1/staff/estates/{id}/bodies/{body_id}/filing.pdf', { params, parseAs: 'blob' })
const typed = { form, names }
</script>

<template>
  <section class="card">
    <h2>
      {{ body.name }}
      <span class="tag" :class="body.stands ? 'done' : body.ended_on ? 'none' : 'late'">{{ state }}</span>
      <small>{{ CODES.record_source[body.source] }}</small>
      <RouterLink v-if="body.vote_id" :to="'/motions/' + body.vote_id">查看表决结果</RouterLink>
    </h2>
    <p v-if="body.annulment" class="told">选举已撤销：{{ body.annulment }}。</p>
    <p class="soft">
      {{ fullDay(body.set_up_on) }}成立，{{ body.members }} 人；{{
        body.term_ends_on ? '任期至' + fullDay(body.term_ends_on) : '任期未登记'
      }}<template v-if="body.kind === 'committee'"
        >；{{ body.recorded_on ? fullDay(body.recorded_on) + '备案' : '尚未登记备案' }}</template
      >{{ body.stands && body.vacancies ? `；缺额 ${body.vacancies} 名` : '' }}。
      <FileLinks :paths="papers" />
      <CorrectButton
        :id="estateId"
        of="estates"
        name="小区的登记和材料"
        words="更正材料、查看记录"
        @corrected="$emit('changed')"
      />
    </p>
    <MemberTable v-if="body.people.length" :estate-id="estateId" :body="body" @changed="$emit('changed')" />
    <p v-else class="hint">成员姓名尚未登记。</p>
    <p v-if="!body.ended" class="ends">
      <FormButton words="补录资料" :keep="typed" :keep-for="body.id" :run="store" @open="open(body.recorded_on)">
        <DateField v-model="form.term_ends_on" label="任期届满日" />
        <DateField v-if="body.recorded_on" v-model="form.recorded_on" label="备案日期" required />
        <label v-if="body.term_ends_on && form.term_ends_on !== body.term_ends_on" class="w">
          更正任期的依据<input v-model="form.reason" required maxlength="500" />
        </label>
        <template v-if="body.source === 'papers'">
          <p class="w">补录尚未登记的成员（本小区居民能看到姓名和职务）：</p>
          <NameFields v-model="names" :roles="CODES.member_office" />
        </template>
        <FileField v-model="files" class="w" label="材料（照片或者 PDF）" />
      </FormButton>
      <DownloadButton v-if="body.source === 'vote'" :name="body.name + '备案材料.pdf'" :load="printFiling">
        打印备案材料
      </DownloadButton>
      <FormButton
        v-if="body.kind === 'committee' && !body.recorded_on"
        class="go"
        words="登记备案"
        :run="store"
        @open="open(dateOf())"
      >
        <DateField v-model="form.recorded_on" label="备案日期" required :max="dateOf()" />
        <FileField v-model="files" class="w" label="备案回执（照片或者 PDF）" />
      </FormButton>
    </p>
  </section>
</template>
