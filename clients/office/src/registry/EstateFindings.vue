<script setup lang="ts">
import { ref } from 'vue'
import { api, want, type Schema } from '../api/client'
import { uploadFiles } from '../api/files'
import { useQuery } from '../api/query'
import FileField from '../parts/FileField.vue'
import FileLinks from '../parts/FileLinks.vue'
import FormDialog from '../parts/FormDialog.vue'
import LoadState from '../parts/LoadState.vue'

// The policy's conditions, each with what was found on the spot.
type Condition = Schema['StaffEvidence']
type Finding = Schema['StaffFindingRequest']
const props = defineProps<{ id: string }>()
const params = { path: { id: props.id } }
const estate = useQuery(() => want(api.GET('/api/v1/staff/estates/{id}/eligibility', { params })))
const VERDICTS = { eligible: ['符合改造条件', 'done'], incomplete: ['还要排查', 'wait'], not_eligible: ['不符合条件', 'none'], excluded: ['不在改造范围', 'none'] } as const
const ASKED: Finding['aspect'][] = ['poor_conditions', 'facilities_missing', 'worn', 'management_missing', 'strong_complaints', 'shanty_town', 'rebuilding', 'self_built', 'urban_village']
const isAsked = (c: Condition) => ASKED.includes(c.aspect as Finding['aspect'])

const chosen = ref<Condition>()
const answer = ref<Finding['answer']>('yes')
const words = ref('')
const files = ref<File[]>([])
function open(condition: Condition) {
  chosen.value = condition
  answer.value = condition.answer === 'no' ? 'no' : 'yes'
  words.value = condition.words ?? ''
}
async function store() {
  const file_ids = [...(chosen.value!.file_ids ?? []), ...(await uploadFiles(files.value))]
  const finding = { aspect: chosen.value!.aspect as Finding['aspect'], answer: answer.value, words: words.value, file_ids }
  await want(api.PUT('/api/v1/staff/estates/{id}/findings', { params, body: { findings: [finding] } }))
  files.value = []
  await estate.refresh()
}
const typed = { answer, words }
</script>

<template>
  <section class="card">
    <LoadState :data="estate.data.value" :failed="estate.failed.value" thing="排查情况" @again="estate.refresh">
      <h2>摸底排查 <small class="tag" :class="VERDICTS[estate.data.value!.verdict][1]">{{ VERDICTS[estate.data.value!.verdict][0] }}</small></h2>
      <table class="t tight">
        <tbody>
          <tr v-for="c in estate.data.value!.conditions" :key="c.aspect">
            <td class="what">{{ c.name }}<br /><small class="soft">{{ c.words || c.why }}</small> <FileLinks :paths="(c.file_ids ?? []).map((file) => `/api/v1/staff/estates/${id}/findings/${c.aspect}/files/${file}`)" words="查看照片" /></td>
            <td class="n">{{ c.answer === 'yes' ? '是' : c.answer === 'no' ? '不是' : '未排查' }}</td><td class="n"><button v-if="isAsked(c)" class="link" :aria-label="'填写：' + c.name" @click="open(c)">填写</button></td>
          </tr>
        </tbody>
      </table>
    </LoadState>
    <FormDialog v-if="chosen" :title="chosen.name" deed="保存" :keep="typed" :run="store" @close="chosen = undefined">
      <label>现场看到的<select v-model="answer"><option value="yes">是</option><option value="no">不是</option><option value="unknown">还不清楚</option></select></label>
      <label class="w">具体情况<textarea v-model="words" rows="2" maxlength="1000" placeholder="例如：屋面漏水，3栋最重" /></label>
      <FileField v-model="files" class="w" label="照片" />
    </FormDialog>
  </section>
</template>

<style scoped>
.what { width: 99%; }
</style>
