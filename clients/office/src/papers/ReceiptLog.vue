<script setup lang="ts">
import { computed, reactive, ref, watch } from 'vue'
import { useAction } from '../api/action'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import ActionNote from '../parts/ActionNote.vue'
import DateField from '../parts/DateField.vue'
import DeedDialog from '../parts/DeedDialog.vue'
import LoadState from '../parts/LoadState.vue'
import PageHead from '../parts/PageHead.vue'
import { readNames } from '../parts/nameList'
import NamesInput from '../parts/NamesInput.vue'
import { countMatter } from '../seal/matters'
import { CODES, dayAndTime } from '../words'
import AttachDialog from './AttachDialog.vue'
import BoxDialog from './BoxDialog.vue'
import EntryList from './EntryList.vue'
import ReceiptExtras from './ReceiptExtras.vue'
import { awaitsReceipt, loadReceipts, LOGGED_BY_STREET, mayLogReceipts, receivedBy, type Receipt } from './receipts'

const props = defineProps<{ id: string }>()
const params = { path: { id: props.id } }

const log = useQuery(() => loadReceipts(props.id))
const form = reactive({ way: '' as Receipt['way'] | '', sheets: '' as number | '', place: '', received_at: new Date().toISOString(), collectors: '', already_entered: false, reason: '' })
const struck = ref<Receipt>()
const motion = useQuery(() => want(api.GET('/api/v1/staff/motions/{id}', { params })))
const entries = useQuery(() => want(api.GET('/api/v1/staff/motions/{id}/entries', { params })))
const typed = computed(() => entries.data.value?.items.filter((paper) => !paper.accepted) ?? [])
const closedAt = computed(() => (motion.data.value?.status === 'counting' ? motion.data.value.closes_at : ''))
watch(closedAt, (instant) => instant && (form.received_at = instant))
const unlogged = computed(() => (motion.data.value?.allowed.includes('check_paper') && entries.data.value?.items.filter(awaitsReceipt).length) || 0)
const mayLog = computed(() => mayLogReceipts(motion.data.value))
const unentered = computed(() => countMatter(motion.data.value, 'papers_unentered'))
// The papers that were typed before the close, and that no line of the log accounts for.
const typedAhead = computed((): number => {
  if (!motion.data.value || !log.data.value) return 0
  const sum = (rows: { sheets: number }[] = []) => rows.reduce((sheets, row) => sheets + row.sheets, 0)
  const writtenOff = sum(motion.data.value.write_offs?.filter((writeOff) => writeOff.confirmed))
  const accounted = sum(log.data.value.filter((line) => !line.struck)) - unentered.value - writtenOff
  return typed.value.filter((paper) => paper.state !== 'retracted' && !paper.late && !paper.receipt_missing).length - accounted
})
const hasRoom = computed(() => log.data.value?.some((r) => r.room))
const asked = ref<'' | 'box' | 'attach'>('')
const collectorsProblem = computed(() =>
  closedAt.value && readNames(form.collectors).names.length === 1 ? '截止后补记的，须有两名经手人' : undefined,
)

async function refresh() {
  asked.value = ''
  await Promise.all([log.refresh(), entries.refresh(), motion.refresh()])
}

const note = useAction(async () => {
  const collectors = readNames(form.collectors).names
  const received_at = closedAt.value ? receivedBy(form.received_at, closedAt.value) : form.received_at
  const body = { ...form, way: form.way as Receipt['way'], sheets: Number(form.sheets), collectors, received_at }
  await want(api.POST('/api/v1/staff/motions/{id}/receipts', { params, body }))
  form.already_entered = false
  await refresh()
})

async function strike(reason: string) {
  const path = { id: props.id, receipt_id: struck.value!.id }
  await want(api.POST('/api/v1/staff/motions/{id}/receipts/{receipt_id}/strike', { params: { path }, body: { reason } }))
  await refresh()
}
</script>

<template>
  <PageHead title="收票登记" :estate-id="motion.data.value?.estate_id" lead="请于收票当天登记张数和经手人。截止后录入的票，凭此证明系按时交回。">
    <template #crumb><RouterLink to="/motions">表决</RouterLink> / <RouterLink :to="'/motions/' + id">回到这次{{ motion.data.value?.kind === 'willingness' ? '征询' : '表决' }}</RouterLink></template>
    <RouterLink class="button" :to="`/motions/${id}/papers`">录入纸质票</RouterLink>
    <button v-if="closedAt && mayLog" class="go" @click="asked = 'box'">开箱登记</button>
  </PageHead>
  <ActionNote :refused="log.failed.value ? undefined : (motion.failed.value ?? entries.failed.value)" />
  <p v-if="unlogged" class="now-do">
    <b>{{ unlogged }} 张纸质票尚未计入</b><span>截止后录入的票，须对应一条收票登记。</span>
    <button v-if="hasRoom || mayLog" class="button" @click="asked = hasRoom ? 'attach' : 'box'">{{ hasRoom ? '对应收票登记' : '补办开箱登记' }}</button>
  </p>
  <p v-if="unentered" class="told untyped">
    登记的张数里还有 {{ unentered }} 张没有录入。张数写错了的，请作废那一条，重新登记。
    <template v-if="typedAhead > 0">另有 {{ typedAhead }} 张录入在登记之前；是同一批的，请作废那一条，勾选“补登”重新登记。</template>
  </p>
  <div class="cols">
    <section class="card">
      <LoadState :data="log.data.value" :failed="log.failed.value" @again="log.refresh">
        <div v-if="!log.data.value?.length" class="empty"><p>暂无登记。</p></div>
        <table v-else class="t">
          <thead><tr><th>收到</th><th>方式</th><th>地点</th><th>经手人</th><th class="n">张数</th><td /></tr></thead>
          <tbody>
            <tr v-for="r in log.data.value" :key="r.id" :class="{ struck: r.struck }">
              <td>{{ dayAndTime(r.received_at) }}</td><td>{{ CODES.receipt_way[r.way] }}</td><td>{{ r.place }}<small v-if="r.already_entered" class="remark">补登</small><small v-if="r.late_reason" class="remark">计票期后登记：{{ r.late_reason }}</small></td><td>{{ r.collectors?.join('、') }}</td><td class="n">{{ r.sheets }}</td>
              <td class="n"><span v-if="r.struck">作废：{{ r.struck }}</span><button v-else class="link" @click="struck = r">作废</button></td>
            </tr>
          </tbody>
        </table>
      </LoadState>
    </section>
    <section v-if="!mayLog" class="card">
      <h2>新增登记</h2>
      <p>{{ LOGGED_BY_STREET }}请把票和经手人告诉街道，由街道写明理由后登记。已登记的票照常录入、核对。</p>
    </section>
    <form v-else class="card" @submit.prevent="note.run">
      <h2>新增登记</h2>
      <div class="form">
        <label>方式<select v-model="form.way" required><option value="" disabled>请选择</option><option v-for="(words, way) in CODES.receipt_way" :key="way" :value="way">{{ words }}</option></select></label>
        <label>张数<input v-model.number="form.sheets" type="number" min="1" required /></label>
        <label class="w">地点<input v-model="form.place" required maxlength="100" placeholder="例如：1栋" /></label>
        <DateField v-model="form.received_at" class="w" label="收到的时间" time />
        <label class="w">经手人<NamesInput v-model="form.collectors" required :problem="collectorsProblem" placeholder="两个人的姓名，用顿号隔开" /></label>
        <ReceiptExtras v-model:is-entered="form.already_entered" v-model:reason="form.reason" :motion="motion.data.value" :unlogged="typedAhead" />
      </div>
      <ActionNote :refused="note.refused.value" :done="note.done.value">登记成功。</ActionNote>
      <p class="ends"><button class="go" :disabled="note.busy.value">登记</button></p>
    </form>
  </div>
  <EntryList v-if="typed.length" :papers="typed" />
  <BoxDialog v-if="asked === 'box'" :motion="motion.data.value!" :papers-wait="unlogged > 0" :unlogged="typedAhead" @close="refresh" />
  <AttachDialog v-if="asked === 'attach'" :motion="motion.data.value!" @close="refresh" />
  <DeedDialog v-if="struck" title="作废这条登记？" deed="作废" stay="不作废" reason="作废的原因" :run="strike" @close="struck = undefined">
    <p>{{ dayAndTime(struck.received_at) }}，{{ struck.sheets }} 张。作废的一行仍会列出，不再计入张数。截止后凭它录入的票暂不计入，须另行对应。</p>
    <p v-if="motion.data.value?.write_offs?.length">已有的核销随之撤回。</p>
    <p v-if="!mayLog" class="late">{{ LOGGED_BY_STREET }}</p>
  </DeedDialog>
</template>

<style scoped>
.cols { grid-template-columns: minmax(0, 1fr) 348px; }
.untyped { margin-bottom: 16px; }
.remark { display: block; color: var(--ink-2); }
.struck { color: var(--ink-2); text-decoration: line-through; }

</style>
