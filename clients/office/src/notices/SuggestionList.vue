<script setup lang="ts">
import { ref } from 'vue'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import CorrectButton from '../corrections/CorrectButton.vue'
import FormDialog from '../parts/FormDialog.vue'
import { CODES, day } from '../words'

const props = defineProps<{ id: string }>()
const params = { path: { id: props.id } }
const suggestions = useQuery(() => want(api.GET('/api/v1/staff/notices/{id}/suggestions', { params })))
const chosen = ref<Schema['SuggestionBody']>()
const status = ref<'' | 'adopted' | 'not_adopted'>('')
const answer = ref('')
function open(suggestion: Schema['SuggestionBody']) {
  chosen.value = suggestion
  status.value = ''
  answer.value = ''
}
async function store() {
  const path = { ...params.path, suggestion_id: chosen.value!.id }
  await want(api.POST('/api/v1/staff/notices/{id}/suggestions/{suggestion_id}/answer', { params: { path }, body: { status: status.value as 'adopted' | 'not_adopted', answer: answer.value } }))
  await suggestions.refresh()
}
const typed = { status, answer }
</script>

<template>
  <section v-if="suggestions.data.value?.total" class="card">
    <h2>居民的建议 <small>{{ suggestions.data.value.total }} 条</small></h2>
    <table class="t tight">
      <tbody>
        <tr v-for="s in suggestions.data.value.items" :key="s.id">
          <td>{{ day(s.at) }}</td><td class="text">{{ s.text }}<br v-if="s.answer" /><span class="soft">{{ s.answer }}</span></td>
          <td class="n"><button v-if="s.status === 'open'" :aria-label="'答复：' + s.text" @click="open(s)">答复</button><template v-else>{{ CODES.suggestion_status[s.status] }}
            <CorrectButton :id="s.id" of="suggestions" :name="s.text" @corrected="suggestions.refresh" /></template></td>
        </tr>
      </tbody>
    </table>
    <FormDialog v-if="chosen" title="答复建议" deed="答复" :keep="typed" :keep-for="chosen.id" :run="store" @close="chosen = undefined">
      <p class="w">{{ chosen.text }}</p>
      <label>是否采纳<select v-model="status" required><option value="" disabled>请选择</option><option value="adopted">采纳</option><option value="not_adopted">不采纳</option></select></label>
      <label class="w">答复内容<textarea v-model="answer" rows="2" required maxlength="500" /></label>
    </FormDialog>
  </section>
</template>

<style scoped>
.text { width: 99%; overflow-wrap: anywhere; }
</style>
