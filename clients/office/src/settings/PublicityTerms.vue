<script setup lang="ts">
import { ref } from 'vue'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import FormDialog from '../parts/FormDialog.vue'
import LoadState from '../parts/LoadState.vue'

type Term = Schema['NoticesTerm']
defineProps<{ mayEdit: boolean }>()
const terms = useQuery(() => want(api.GET('/api/v1/staff/publicity-terms')))
const chosen = ref<Term>()
const least_days = ref(1)

function open(term: Term) {
  chosen.value = term
  least_days.value = term.least_days
}
async function store() {
  const params = { path: { subject: chosen.value!.subject } }
  await want(api.PUT('/api/v1/staff/publicity-terms/{subject}', { params, body: { least_days: least_days.value } }))
  await terms.refresh()
}
</script>

<template>
  <section class="card">
    <h2>公示期限 <small>自然日，发布当天不算</small></h2>
    <LoadState :data="terms.data.value" :failed="terms.failed.value" @again="terms.refresh">
      <table class="t tight">
        <tbody>
          <tr v-for="t in terms.data.value!.items" :key="t.subject">
            <td>{{ t.words }}</td><td class="n">至少 {{ t.least_days }} 天</td><td class="soft">{{ t.citation }}</td>
            <td class="n"><button v-if="mayEdit" class="link" :aria-label="'修改' + t.words + '的公示期限'" @click="open(t)">修改</button></td>
          </tr>
        </tbody>
      </table>
    </LoadState>
    <FormDialog v-if="chosen" :title="chosen.words + '的公示期限'" deed="保存" :run="store" @close="chosen = undefined">
      <label class="w">至少公示几天<input v-model.number="least_days" type="number" :min="chosen.lawful_days" max="366" required /></label>
      <p class="hint w">对以后写的公示有效，已经发布的不变。</p>
    </FormDialog>
  </section>
</template>
