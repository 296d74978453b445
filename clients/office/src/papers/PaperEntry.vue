<script setup lang="ts">
import { computed, nextTick, onMounted, onUnmounted, reactive, ref, watch } from 'vue'
import { useRoute } from 'vue-router'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import { session } from '../api/session'
import ActionNote from '../parts/ActionNote.vue'
import FormDialog from '../parts/FormDialog.vue'
import MenuButton from '../parts/MenuButton.vue'
import PageHead from '../parts/PageHead.vue'
import ProgressLine from '../parts/ProgressLine.vue'
import { countMatter } from '../seal/matters'
import BoxDialog from './BoxDialog.vue'
import CountingDesk from './CountingDesk.vue'
import DifferentReadings from './DifferentReadings.vue'
import DoorFinder from './DoorFinder.vue'
import PaperForm, { type Entered } from './PaperForm.vue'
import PaperView from './PaperView.vue'
import { describeState } from './choices'
import { storePicture, type Picture } from './pictures'
import { findLineToType, loadReceipts, LOGGED_BY_STREET, mayLogReceipts } from './receipts'
import { usePile } from './usePile'

const props = defineProps<{ id: string }>()
const motion = useQuery(() => want(api.GET('/api/v1/staff/motions/{id}', { params: { path: { id: props.id } } })))

const readsReceipts = session.member!.rights.includes('paper.check')
const receipts = useQuery(async () => {
  if (!readsReceipts) return undefined
  const log = await loadReceipts(props.id)
  return log.filter((r) => !r.struck)
})
const late = computed(() => motion.data.value?.status === 'counting')
const mayLog = computed(() => mayLogReceipts(motion.data.value))
const route = useRoute()

// The pile's line of the receipt log. After the close it is preselected, or the clerk is led to note it.
const RECEIPT = 'gongdi.office.receipt'
const receipt = ref('')
const openingBox = ref(false)
const stopPreselecting = watch([late, receipts.data], ([, log]) => {
  if (!late.value || !log) return
  stopPreselecting()
  const before = log.find((r) => r.room && r.id === sessionStorage.getItem(RECEIPT))
  receipt.value = (before ?? findLineToType(log, motion.data.value!))?.id ?? ''
  openingBox.value = mayLog.value && !receipt.value && !log.some((r) => r.way === 'box') && !route.query.voter
})
watch(receipt, (id) => sessionStorage.setItem(RECEIPT, id))
const unlogged = computed(() => countMatter(motion.data.value, 'receipt_missing'))
async function boxClosed() {
  openingBox.value = false
  await Promise.all([receipts.refresh(), motion.refresh()])
  if (!entered.value.length) return
  const { items } = await want(api.GET('/api/v1/staff/motions/{id}/entries', { params: { path: { id: props.id } } }))
  for (const paper of entered.value) {
    const now = items.find((item) => item.voter_id === paper.voterId)
    if (now) Object.assign(paper, { standing: now.state, waits: now })
  }
}

const pile = reactive(usePile(props.id))
const chooser = ref<HTMLInputElement>()
const form = ref<InstanceType<typeof PaperForm>>()
const entered = ref<Entered[]>([])

function chosen(event: Event) {
  const input = event.target as HTMLInputElement
  const files = Array.from(input.files ?? [])
  input.value = ''
  if (files.length) void pile.choose.run(files)
}
const summary = computed(() => {
  if (!pile.sorted) return pile.total ? '已恢复上次未录完的一批。' : ''
  const { pictures, blank } = pile.sorted
  const uncoded = pictures.filter((p) => !p.code).length
  return `共 ${pictures.flatMap((p) => p.pages).length} 页，归并为 ${pictures.length} 张${uncoded ? `，其中 ${uncoded} 张未识别到编号` : ''}${blank ? `；另有 ${blank} 页空白，已略过` : ''}。`
})

const finding = ref(false)
const home = ref<Schema['DoorsHome']>()
const readings = ref<InstanceType<typeof DifferentReadings>>()
// A paper that was asked for by its door comes first, and takes no picture of a restored pile.
const byDoor = ref(typeof route.query.voter === 'string')
const picture = computed(() => (byDoor.value && !pile.sorted ? undefined : pile.current))
onMounted(() => byDoor.value && form.value?.openVoter(route.query.voter as string))

function next(paper: Entered, withPicture?: Picture) {
  entered.value = [paper, ...entered.value.filter((before) => before.voterId !== paper.voterId)]
  byDoor.value = false
  void readings.value?.refresh()
  if (paper.waits.receipt_missing || unlogged.value) void motion.refresh()
  if (withPicture) pile.finish(withPicture, paper.voterId)
}
function putAside() {
  if (picture.value) pile.putAside()
  byDoor.value = false
  form.value?.clear()
}
watch(() => picture.value?.pages[0]!.source, () => {
  if (picture.value) void Promise.allSettled([storePicture(picture.value)]) // while the clerk reads it; saving tries again and reports
  void nextTick(() => form.value?.clear())
})

const key = (event: KeyboardEvent) => event.key === 'Escape' && !document.querySelector('dialog[open]') && putAside()
onMounted(() => addEventListener('keydown', key))
onUnmounted(() => removeEventListener('keydown', key))
</script>

<template>
  <PageHead title="录入纸质票" :estate-id="motion.data.value?.estate_id">
    <template #crumb><RouterLink to="/motions">表决</RouterLink> / <RouterLink :to="'/motions/' + id">{{ motion.data.value?.title }}</RouterLink></template>
    <button @click="(home = undefined), (finding = true)">按门牌查找</button>
    <MenuButton words="更多">
      <button v-if="late && readsReceipts && mayLog" @click="openingBox = true">开箱登记</button>
      <RouterLink v-if="readsReceipts" class="button" :to="`/motions/${id}/receipts`">收票登记</RouterLink>
    </MenuButton>
    <RouterLink class="button" :to="'/motions/' + id">结束录入</RouterLink>
  </PageHead>
  <input ref="chooser" type="file" accept="image/jpeg,image/png,application/pdf" multiple hidden @change="chosen" />
  <CountingDesk>
    <template #paper="{ band }">
      <ProgressLine v-if="pile.progress" v-bind="pile.progress" />
      <div v-else-if="summary" role="status">
        <p class="soft">{{ summary }}{{ pile.skipped ? `${pile.skipped} 张此前已录入，已略过。` : '' }}</p>
        <p v-if="pile.sorted?.unreadable.length" class="told late">{{ pile.sorted.unreadable.join('、') }} 未能完整读取：文件已损坏、已加密，或者浏览器不支持其格式。请重新扫描，存为 JPG 图片。</p>
        <p v-if="pile.unsaved" class="told">浏览器无法暂存这批票。离开后请重新选择文件，已录入的票会按编号略过。</p>
      </div>
      <ActionNote :refused="pile.refused" />
      <PaperView :pages="picture?.pages ?? []" :band="band" @turn="pile.turn">
        <template #head>
          <span class="on">{{ picture ? `第 ${pile.done + 1} 张，共 ${pile.total} 张（本张 ${picture.pages.length} 页）` : pile.total && !pile.current ? `${pile.total} 张已全部处理` : '未选择照片' }}</span>
          <button v-if="picture" :disabled="pile.choose.busy" @click="chooser?.click()">更换文件</button>
          <button v-if="picture || pile.progress" @click="pile.discard">清空</button>
        </template>
        <div class="empty">
          <p>可一次选择多张照片或扫描仪生成的多页 PDF，系统自动分页并按编号归并。</p>
          <p class="soft">没有照片的，可输入门牌、票面编号，或使用扫码枪。</p>
          <p><button :disabled="pile.choose.busy" @click="chooser?.click()">选择照片或 PDF</button></p>
        </div>
      </PaperView>
      <section v-if="picture && pile.loose" class="card strip">
        <h2>下一页未识别到编号</h2>
        <a :href="pile.loose.pages[0]!.url" target="_blank"><img :src="pile.loose.pages[0]!.url" alt="查看下一页" /></a>
        <button @mousedown.prevent @click="pile.join">是本张的续页，并入本张</button>
      </section>
      <section v-if="entered.length" class="card strip">
        <h2>本次已录入 <small>{{ entered.length }} 张</small></h2>
        <div class="recent">
          <table class="t">
            <tbody>
              <tr v-for="paper in entered.slice(0, 8)" :key="paper.voterId">
                <td>{{ paper.label }}</td>
                <td><span :class="paper.waits.receipt_missing ? 'late' : 'soft'">{{ describeState(paper.standing, paper.waits) }}</span> <span v-if="paper.warnings.length" class="tag late">签字人待核实</span></td>
                <td class="n"><button class="link" :aria-label="'更正' + paper.label" @click="form?.correct(paper.voterId, paper.code)">更正</button></td>
              </tr>
            </tbody>
          </table>
        </div>
      </section>
    </template>
    <DifferentReadings ref="readings" :motion-id="id" @correct="(voter) => form?.correct(voter)" />
    <p v-if="!mayLog && !receipt" class="told">{{ LOGGED_BY_STREET }}</p>
    <p v-if="unlogged" class="told" role="alert">
      {{ unlogged }} 张票未计入：没有收票登记，或者超出了登记的张数。<RouterLink class="mend" :to="`/motions/${id}/receipts`">补办登记</RouterLink>
    </p>
    <p v-for="warning in entered[0]?.warnings" :key="warning" class="told" role="alert">{{ entered[0]!.label }}：{{ warning }}</p>
    <PaperForm ref="form" v-model:receipt="receipt" :motion-id="id" :picture="picture" :receipts="receipts.data.value" :late="late" @entered="next" @aside="putAside" />
  </CountingDesk>
  <BoxDialog v-if="openingBox" :motion="motion.data.value!" :papers-wait="unlogged > 0" @logged="receipt = $event" @close="boxClosed" />
  <FormDialog v-if="finding" title="按门牌查找" deed="确定" :run="async () => form?.openVoter(home!.voter_id)" @close="finding = false">
    <DoorFinder v-model="home" :motion-id="id" />
  </FormDialog>
</template>

<style scoped>
.on { padding: 3px 10px; border-radius: 12px; }
.strip { display: flex; align-items: center; justify-content: space-between; gap: 12px; padding: 4px 12px; }
.strip h2 { flex: none; font-size: 14px; }
.strip h2 + * { margin-top: 0; }
.strip img { display: block; height: 48px; border: 1px solid var(--line); }
.recent { flex: 1; height: 52px; overflow-y: auto; overflow-anchor: none; font-size: 13px; }
.recent .t td { min-width: 7em; padding: 2px 6px 2px 0; }
.recent .t td.n { min-width: 0; }
.mend { text-decoration: underline; }
</style>
