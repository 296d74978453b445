<script setup lang="ts">
import { computed, reactive, ref, watch } from 'vue'
import { api, want, type Schema } from '../api/client'
import { uploadFiles } from '../api/files'
import DateField from '../parts/DateField.vue'
import FileField from '../parts/FileField.vue'
import FormButton from '../parts/FormButton.vue'
import { dateOf } from '../words'
import { termEnd } from './names'

// The first meeting of the elected members, at which the committee is formed.
const props = defineProps<{ id: string; page: Schema['CommitteePage']; standing?: Schema['BodyView'] }>()
const emit = defineEmits<{ changed: [] }>()
const members = computed(() => props.page.elected!.people.filter((person) => !person.alternate))
const form = reactive({
  name: props.page.estate + '业主委员会',
  on: dateOf(),
  place: '',
  director: '',
  term_ends_on: '',
  minutes: '',
  replace: false,
})
const deputies = reactive(['', ''])
const files = ref<File[]>([])
watch(
  () => form.on,
  (on) => (form.term_ends_on = termEnd(on, props.page.rules.term_years)),
  { immediate: true },
)

async function store() {
  const body = { ...form, deputies: [...new Set(deputies.filter(Boolean))], file_ids: await uploadFiles(files.value) }
  await want(api.POST('/api/v1/staff/estates/{id}/committee', { params: { path: { id: props.id } }, body }))
  emit('changed')
}
const typed = { form, deputies }
</script>

<template>
  <FormButton
    class="go"
    words="成立业委会"
    deed="成立"
    :disabled="page.elected!.lacking > 0"
    :keep="typed"
    :run="store"
  >
    <label>名称<input v-model="form.name" required maxlength="100" /></label>
    <label>
      主任
      <select v-model="form.director" required>
        <option v-for="m in members" :key="m.key" :value="m.key">{{ m.name }} {{ m.home }}</option>
      </select>
    </label>
    <label v-for="(words, i) in ['副主任', '另一名副职（选填）']" :key="words">
      {{ words }}
      <select v-model="deputies[i]" :required="i === 0">
        <option v-if="i" value="">无</option>
        <option v-for="m in members" :key="m.key" :value="m.key" :disabled="m.key === form.director">
          {{ m.name }} {{ m.home }}
        </option>
      </select>
    </label>
    <DateField v-model="form.on" label="首次会议日期" required :max="dateOf()" />
    <DateField v-model="form.term_ends_on" label="任期届满日" required />
    <label class="w">会议地点<input v-model="form.place" required maxlength="100" /></label>
    <label class="w">会议的其他决定<textarea v-model="form.minutes" rows="2" maxlength="2000" /></label>
    <FileField v-model="files" class="w" label="签字的会议记录（可以后补）" />
    <label v-if="standing" class="w">
      <input v-model="form.replace" type="checkbox" required />换届：在任的“{{ standing.name }}”于首次会议之日终止
    </label>
  </FormButton>
</template>
