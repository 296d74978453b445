<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import FormButton from '../parts/FormButton.vue'
import LoadState from '../parts/LoadState.vue'
import PageTurner from '../parts/PageTurner.vue'
import { CODES, dateOf, fullDay } from '../words'
import DeliveryDialog from './DeliveryDialog.vue'
import MailingDialog from './MailingDialog.vue'
import { recordDeliveries, STATES, type Motion, type Service } from './service'

// Each voter's service. It is loaded again with each new summary.
type Voter = Schema['StaffVoterServiceBody']
const props = defineProps<{ motion: Motion; service: Service }>()
const emit = defineEmits<{ changed: [] }>()
const SIZE = 50
const TAGS = { served: 'done', announced: 'note', unserved: 'wait' }
const route = useRoute()
const router = useRouter()
const id = props.motion.id

const state = computed(() => STATES.find((s) => s === route.query.state))
const show = (wanted?: string) => router.replace({ query: { ...route.query, state: wanted } })
const search = ref('')
const page = ref(1)
watch([state, search], () => (page.value = 1))

const voters = useQuery(() => {
  const query = { state: state.value, q: search.value || undefined, page: page.value, page_size: SIZE }
  return want(api.GET('/api/v1/staff/motions/{id}/service/voters', { params: { path: { id }, query } }))
})
watch(() => props.service, voters.refresh)
const rows = computed(() => voters.data.value?.items ?? [])
const labelOf = (v: Voter) => v.homes.join('、')

const ticked = ref<string[]>([])
const tickable = computed(() => rows.value.filter((v) => v.state !== 'served').map((v) => v.voter_id))
const allTicked = computed({
  get: () => ticked.value.length > 0 && ticked.value.length === tickable.value.length,
  set: (all) => (ticked.value = all ? tickable.value : []),
})
watch(rows, () => {
  ticked.value = ticked.value.filter((voter) => tickable.value.includes(voter)) // nobody is recorded unseen
  if (!rows.value.length && page.value > 1) page.value--
})
const day = ref('')
async function recordHanded() {
  const items = ticked.value.map((voter_id) => ({ voter_id }))
  await recordDeliveries(id, 'handed', day.value, items)
  emit('changed')
}

const opened = ref<Voter>()
const mailing = ref(false)
</script>

<template>
  <section class="card">
    <h2>逐户名单</h2>
    <div class="tools">
      <input
        v-model.lazy.trim="search"
        class="in"
        type="search"
        maxlength="64"
        aria-label="查找门牌"
        placeholder="楼栋或门牌，回车查找"
      />
      <FormButton
        v-if="service.may_record"
        :words="`所选 ${ticked.length} 户已当面送达`"
        deed="登记"
        :disabled="!ticked.length"
        :run="recordHanded"
        @open="day = dateOf()"
      >
        <p class="w">
          {{
            rows
              .filter((v) => ticked.includes(v.voter_id))
              .map(labelOf)
              .join('、')
          }}
        </p>
        <label>送达日期<input v-model="day" type="date" required /></label>
        <p class="w hint">请对照领取签名表登记。交给租户的，不算送达业主。</p>
      </FormButton>
      <span class="pills">
        <button
          v-for="s in [undefined, ...STATES]"
          :key="s ?? ''"
          :class="{ on: s === state }"
          :aria-pressed="s === state"
          @click="show(s)"
        >
          {{ s ? CODES.service_state[s] : '全部' }}
        </button>
      </span>
    </div>
    <LoadState :data="voters.data.value" :failed="voters.failed.value" @again="voters.refresh">
      <table v-if="rows.length" class="t tight">
        <thead>
          <tr>
            <th><input v-if="service.may_record" v-model="allTicked" type="checkbox" aria-label="选择本页" /> 房屋</th>
            <th>产权人</th>
            <th>状态</th>
            <th>方式</th>
            <th>日期</th>
            <th class="n">操作</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="v in rows" :key="v.voter_id">
            <td>
              <input
                v-if="service.may_record"
                v-model="ticked"
                type="checkbox"
                :value="v.voter_id"
                :disabled="v.state === 'served'"
                :aria-label="'选择' + labelOf(v)"
              />
              {{ labelOf(v) }}
            </td>
            <td>{{ v.owners_masked }}</td>
            <td>
              <span class="tag" :class="TAGS[v.state]">{{ CODES.service_state[v.state] }}</span>
            </td>
            <td>
              {{ v.way && CODES.service_way[v.way] }} {{ v.tracking_number }}
              <span v-if="v.returned" class="tag none">曾有信件退回</span>
              <span v-if="v.recorded_late" class="tag none">截止后补登</span>
              <span v-if="v.late" class="tag late">截止后才送到</span>
            </td>
            <td class="when">{{ v.at && fullDay(v.at) }}</td>
            <td class="n">
              <button class="link" @click="opened = v">{{ service.may_record ? '登记、更正' : '查看记录' }}</button>
            </td>
          </tr>
        </tbody>
      </table>
      <p v-else class="hint">没有符合条件的业主。</p>
      <PageTurner v-model="page" :total="voters.data.value!.total" :size="SIZE" unit="户" />
    </LoadState>
    <DeliveryDialog
      v-if="opened"
      :motion-id="id"
      :voter-id="opened.voter_id"
      :label="labelOf(opened)"
      :editable="service.may_record"
      @close="opened = undefined"
      @changed="$emit('changed')"
    >
      <button v-if="motion.allowed.includes('print_papers')" @click="mailing = true">打印邮寄材料</button>
      <MailingDialog v-if="mailing" :motion="motion" :voter-id="opened.voter_id" @close="mailing = false" />
    </DeliveryDialog>
  </section>
</template>

<style scoped>
.tools {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 8px;
  margin-bottom: 8px;
}
.in {
  width: 270px;
  margin: 0;
}
</style>
