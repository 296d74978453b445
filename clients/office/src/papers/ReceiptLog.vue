<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../api/action'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import ActionNote from '../parts/ActionNote.vue'
import DeedDialog from '../parts/DeedDialog.vue'
import LoadState from '../parts/LoadState.vue'
import { isPoll, type Motion } from '../polls/poll'
import { countMatter } from '../seal/matters'
import { CODES, dayAndTime } from '../words'
import AttachDialog from './AttachDialog.vue'
import BatchForm from './BatchForm.vue'
import EntryList from './EntryList.vue'
import { awaitsReceipt, countTypedAhead, loadReceipts, LOGGED_BY_STREET, mayLogReceipts, type Receipt } from './receipts'

// 收票登记 under 更多: every line of the log, to strike or add one, and how the typed papers stand.
const props = defineProps<{ motion: Motion; refresh: () => Promise<void> }>()
const { data, failed, refresh: again } = useQuery(async () => {
  const { id } = props.motion
  const [log, entries] = await Promise.all([loadReceipts(id), want(api.GET('/api/v1/staff/motions/{id}/entries', { params: { path: { id } } }))])
  return { log, typed: entries.items.filter((paper) => !paper.accepted) }
})
const struck = ref<Receipt>()
const isAttaching = ref(false)
const isRunning = computed(() => props.motion.allowed.includes('check_paper'))
const unlogged = computed(() => (isRunning.value ? data.value!.typed.filter(awaitsReceipt).length : 0))
const mayLog = computed(() => mayLogReceipts(props.motion))
const unentered = computed(() => countMatter(props.motion, 'papers_unentered'))
const typedAhead = computed(() => countTypedAhead(props.motion, data.value!.log, data.value!.typed))

async function addLine(store: () => Promise<unknown>) {
  await store()
  await props.refresh()
}

async function closeAttaching() {
  isAttaching.value = false
  await props.refresh()
}

async function sendStrike(line: Receipt, body: { reason?: string; withdraw?: boolean }): Promise<void> {
  const path = { id: props.motion.id, receipt_id: line.id }
  await want(api.POST('/api/v1/staff/motions/{id}/receipts/{receipt_id}/strike', { params: { path }, body }))
  await props.refresh()
}
const strike = (reason: string): Promise<void> => sendStrike(struck.value!, { reason })
const decide = useAction(sendStrike)
const proposed = computed(() => (isRunning.value ? data.value!.log.filter((line) => line.strike_proposal) : []))
</script>

<template>
  <LoadState :data="data" :failed="failed" @again="again">
    <p v-if="unlogged" class="now-do">
      <b>{{ unlogged }} 张纸质票尚未计入</b><span>截止后录入的票，须对应一条收票登记。</span>
      <button v-if="data!.log.some((r) => r.room)" class="button" @click="isAttaching = true">对应收票登记</button>
    </p>
    <p v-if="unentered" class="told untyped">
      登记的张数里还有 {{ unentered }} 张没有录入。张数写错了的，请作废那一条，重新登记。
      <template v-if="typedAhead > 0">另有 {{ typedAhead }} 张录入在登记之前；是同一批的，请作废那一条，勾选“补登”重新登记。</template>
    </p>
    <p v-for="r in proposed" :key="r.id" class="now-do proposed">
      <b>{{ r.strike_proposal!.own ? '作废等同事确认' : `${r.strike_proposal!.by.name}要作废一条登记` }}</b>
      <span>{{ dayAndTime(r.received_at) }}，{{ r.sheets }} 张：{{ r.strike_proposal!.reason }}。作废以后，出结果不再等这些票。</span>
      <button v-if="!r.strike_proposal!.own" class="button" :disabled="decide.busy.value" @click="decide.run(r, {})">确认作废</button>
      <button class="link" :disabled="decide.busy.value" @click="decide.run(r, { withdraw: true })">{{ r.strike_proposal!.own ? '撤回' : '不作废' }}</button>
    </p>
    <ActionNote :refused="decide.refused.value" />
    <div class="cols">
      <section class="card">
        <h2>收票登记</h2>
        <div v-if="!data!.log.length" class="empty"><p>暂无登记。</p></div>
        <table v-else class="t">
          <thead><tr><th>收到</th><th>方式</th><th>地点</th><th>经手人</th><th class="n">张数</th><td /></tr></thead>
          <tbody>
            <tr v-for="r in data!.log" :key="r.id" :class="{ struck: r.struck }">
              <td>{{ dayAndTime(r.received_at) }}</td><td>{{ CODES.receipt_way[r.way] }}</td><td>{{ r.place }}<small v-if="r.already_entered" class="remark">补登</small><small v-if="r.late_reason" class="remark">计票期后登记：{{ r.late_reason }}</small></td><td>{{ r.collectors?.join('、') }}</td><td class="n">{{ r.sheets }}</td>
              <td class="n"><span v-if="r.struck">作废：{{ r.struck }}</span><span v-else-if="r.strike_proposal && isRunning" class="tag wait">作废待确认</span><button v-else-if="isRunning" class="link" @click="struck = r">作废</button></td>
            </tr>
          </tbody>
        </table>
      </section>
      <section v-if="isRunning" class="card">
        <h2>新增登记</h2>
        <BatchForm v-if="mayLog" :motion="motion" :papers="[]" :typed-ahead="typedAhead" :save="addLine" />
        <p v-else>{{ LOGGED_BY_STREET }}请把票和经手人告诉街道，由街道写明理由后登记。已登记的票照常录入、核对。</p>
      </section>
    </div>
    <EntryList v-if="data!.typed.length" :papers="data!.typed" />
  </LoadState>
  <AttachDialog v-if="isAttaching" :motion="motion" @close="closeAttaching" />
  <DeedDialog v-if="struck" title="作废这条登记？" deed="作废" stay="不作废" reason="作废的原因" :run="strike" @close="struck = undefined">
    <p>{{ dayAndTime(struck.received_at) }}，{{ struck.sheets }} 张。作废的一行仍会列出，不再计入张数。截止后凭它录入的票暂不计入，须另行对应。</p>
    <p v-if="!isPoll(motion) && (unentered || motion.write_offs?.length)">这一条还有票没录入的，同事确认以后才作废。</p>
    <p v-if="motion.write_offs?.length">已有的核销随之撤回。</p>
    <p v-if="!mayLog" class="late">{{ LOGGED_BY_STREET }}</p>
  </DeedDialog>
</template>

<style scoped>
.cols { grid-template-columns: minmax(0, 1fr) 348px; }
.untyped { margin-bottom: 16px; }
.remark { display: block; color: var(--ink-2); }
.struck { color: var(--ink-2); text-decoration: line-through; }

</style>
