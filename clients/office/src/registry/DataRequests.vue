<script setup lang="ts">
import { ref } from 'vue'
import { allPages, api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import CorrectButton from '../corrections/CorrectButton.vue'
import FileLinks from '../parts/FileLinks.vue'
import FormDialog from '../parts/FormDialog.vue'
import LoadState from '../parts/LoadState.vue'
import PageHead from '../parts/PageHead.vue'
import { CODES, day } from '../words'

// What residents say is wrong in what the office holds of them.
type Request = Schema['PrivacyCorrectionRequest']
const requests = useQuery(() => want(allPages.GET('/api/v1/staff/data-requests')))
const chosen = ref<Request>()
type Outcome = 'done' | 'refused'
const outcome = ref<Outcome | ''>('')
const answer = ref('')

function open(request: Request) {
  chosen.value = request
  outcome.value = ''
  answer.value = ''
}
async function store() {
  await want(api.POST('/api/v1/staff/data-requests/{id}/answer', { params: { path: { id: chosen.value!.id } }, body: { outcome: outcome.value as Outcome, answer: answer.value } }))
  await requests.refresh()
}
const typed = { outcome, answer }
</script>

<template>
  <PageHead title="居民申请更正" lead="先在房屋的页面里改正，再答复居民。"><template #crumb><RouterLink to="/estates">小区</RouterLink></template></PageHead>
  <section class="card">
    <LoadState :data="requests.data.value" :failed="requests.failed.value" @again="requests.refresh">
      <p v-if="!requests.data.value?.total">没有居民申请更正。</p>
      <table v-else class="t">
        <thead><tr><th>房屋</th><th>异议内容</th><th>日期</th><th>状态</th><td /></tr></thead>
        <tbody>
          <tr v-for="r in requests.data.value.items" :key="r.id">
            <td><RouterLink :to="'/homes/' + r.property_id">{{ r.estate }} {{ r.label }}</RouterLink></td><td>{{ r.words }} <FileLinks :paths="r.file_ids.map((file) => `/api/v1/staff/data-requests/${r.id}/files/${file}`)" /><br v-if="r.answer" /><small class="soft">{{ r.answer }}</small></td>
            <td>{{ day(r.at) }}</td><td><span class="tag" :class="r.status === 'open' ? 'wait' : 'none'">{{ CODES.request_status[r.status] }}</span></td><td class="n"><button v-if="r.status === 'open'" :aria-label="'答复' + r.label" @click="open(r)">答复</button>
              <CorrectButton v-else :id="r.id" of="data-requests" :name="r.label" @corrected="requests.refresh" /></td>
          </tr>
        </tbody>
      </table>
    </LoadState>
  </section>
  <FormDialog v-if="chosen" :title="'答复 ' + chosen.label" deed="答复" :keep="typed" :keep-for="chosen.id" :run="store" @close="chosen = undefined">
    <p class="w">{{ chosen.words }}</p>
    <label>结果<select v-model="outcome" required><option value="" disabled>请选择</option><option value="done">已改正</option><option value="refused">未更正</option></select></label>
    <label class="w">答复内容<textarea v-model="answer" rows="2" required maxlength="200" /></label>
  </FormDialog>
</template>
