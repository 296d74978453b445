<script setup lang="ts">
import { computed, nextTick, onMounted, onUnmounted, ref, shallowRef, watch } from 'vue'
import { useRoute } from 'vue-router'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import { session } from '../api/session'
import { hasQuestions } from '../assemblies/questions'
import FormDialog from '../parts/FormDialog.vue'
import PageHead from '../parts/PageHead.vue'
import ProgressLine from '../parts/ProgressLine.vue'
import DifferentReadings from './DifferentReadings.vue'
import DoorFinder from './DoorFinder.vue'
import PaperForm, { type Entered } from './PaperForm.vue'
import PictureView from './PictureView.vue'
import { dayAndTime } from '../words'
import { STANDINGS } from './choices'
import { MOST_PAGES, releasePictures, sortPile, storePicture, type Picture, type Pile, type PileProgress } from './pictures'

const props = defineProps<{ id: string }>()
const motion = useQuery(() => want(api.GET('/api/v1/staff/motions/{id}', { params: { path: { id: props.id } } })))

const readsReceipts = session.member!.rights.includes('paper.check')
const receipts = useQuery(async () => {
  if (!readsReceipts) return undefined
  const log = await want(api.GET('/api/v1/staff/motions/{id}/receipts', { params: { path: { id: props.id } } }))
  const kept = log.items.filter((r) => !r.struck)
  return kept.map((r) => ({ id: r.id, words: `${dayAndTime(r.received_at)} ${r.place}，${r.collectors.join('、')}，${r.sheets} 张` }))
})

const pictures = shallowRef<Picture[]>([])
const at = ref(0)
const picture = computed(() => pictures.value[at.value])
const chooser = ref<HTMLInputElement>()
const view = ref<InstanceType<typeof PictureView>>()
const form = ref<InstanceType<typeof PaperForm>>()
const entered = ref<Entered[]>([])

const progress = ref<PileProgress>()
const pile = shallowRef<Pile>()
let sorting = 0 // which choice of files is being sorted
async function chosen(event: Event) {
  const input = event.target as HTMLInputElement
  const files = Array.from(input.files ?? [])
  input.value = ''
  if (!files.length) return
  const turn = ++sorting
  const sorted = await sortPile(files, (p) => (progress.value = p), () => turn !== sorting)
  if (turn !== sorting) return releasePictures(sorted.pictures)
  releasePictures(pictures.value)
  progress.value = undefined
  pile.value = sorted
  pictures.value = sorted.pictures
  at.value = 0
}
const pageCount = computed(() => pictures.value.reduce((sum, p) => sum + p.pages.length, 0))
const uncoded = computed(() => pictures.value.filter((p) => !p.code).length)

/** The next picture, where it has no code and so may be a further page of this paper. */
const loose = computed(() => {
  const following = pictures.value[at.value + 1]
  return following && !following.code && following.pages.length + picture.value!.pages.length <= MOST_PAGES ? following : undefined
})
function join() {
  const following = loose.value!
  picture.value!.pages.push(...following.pages)
  pictures.value = pictures.value.filter((p) => p !== following)
}

const finding = ref(false)
const home = ref<Schema['DoorsHome']>()
const readings = ref<InstanceType<typeof DifferentReadings>>()
const route = useRoute()
onMounted(() => typeof route.query.voter === 'string' && form.value?.openVoter(route.query.voter))

function next(paper: Entered, withPicture: boolean) {
  entered.value = [paper, ...entered.value.filter((before) => before.voterId !== paper.voterId)]
  void readings.value?.refresh()
  if (withPicture && at.value < pictures.value.length) at.value++
}
/** Puts the picture behind the others, for later. */
function putAside() {
  const aside = picture.value
  if (aside) pictures.value = [...pictures.value.filter((p) => p !== aside), aside]
  form.value?.clear()
}
watch(picture, (shown) => {
  if (shown) void Promise.allSettled([storePicture(shown)]) // while the clerk reads it; saving tries again and reports
  void nextTick(() => form.value?.clear())
})

function key(event: KeyboardEvent) {
  const typing = /INPUT|TEXTAREA|SELECT/.test((event.target as Element).tagName)
  if (finding.value) return
  if (event.key === 'Escape') putAside()
  else if (typing) return
  else if (event.key === '+' || event.key === '=') view.value?.enlarge(0.5)
  else if (event.key === '-') view.value?.enlarge(-0.5)
  else if (event.key.toLowerCase() === 'r' && !event.ctrlKey) view.value?.turn()
}
onMounted(() => addEventListener('keydown', key))
onUnmounted(() => {
  removeEventListener('keydown', key)
  sorting++
  releasePictures(pictures.value)
})
</script>

<template>
  <PageHead title="录入纸质票">
    <template #crumb><RouterLink to="/motions">表决</RouterLink> / <RouterLink :to="'/motions/' + id">{{ motion.data.value?.title }}</RouterLink></template>
    <button @click="(home = undefined), (finding = true)">按门牌查找</button>
    <RouterLink v-if="readsReceipts" class="button" :to="`/motions/${id}/receipts`">收票登记</RouterLink>
    <RouterLink class="button" :to="'/motions/' + id">结束录入</RouterLink>
  </PageHead>
  <input ref="chooser" type="file" accept="image/jpeg,image/png,application/pdf" multiple hidden @change="chosen" />
  <ProgressLine v-if="progress" v-bind="progress" />
  <div v-else-if="pile" class="pile" role="status">
    <p class="soft">共 {{ pageCount }} 页，归并为 {{ pictures.length }} 张{{ uncoded ? `，其中 ${uncoded} 张未识别到编号` : '' }}{{ pile.blank ? `；另有 ${pile.blank} 页空白，已略过` : '' }}。</p>
    <p v-if="pile.unreadable.length" class="told late">{{ pile.unreadable.join('、') }} 未能完整读取：文件已损坏、已加密，或者不是图片和 PDF。请重新扫描。</p>
  </div>
  <div class="cols" :class="{ wide: motion.data.value && hasQuestions(motion.data.value) }">
    <PictureView ref="view" :key="picture?.pages.length" :picture="picture" :at="at" :total="pictures.length" @choose="chooser?.click()" />
    <div class="stack">
      <DifferentReadings ref="readings" :motion-id="id" @correct="(voter) => form?.correct(voter)" />
      <p v-for="warning in entered[0]?.warnings" :key="warning" class="told" role="alert">{{ entered[0]!.label }}：{{ warning }}</p>
      <PaperForm ref="form" :motion-id="id" :survey="motion.data.value?.kind === 'willingness'" :picture="picture" :receipts="receipts.data.value" :late="motion.data.value?.status === 'counting'" @entered="next" @aside="putAside" />
      <section v-if="loose" class="card">
        <h2>下一页未识别到编号</h2>
        <img class="loose" :src="loose.pages[0]!.url" alt="下一页" />
        <p class="ends"><button @click="join">是本张的续页，并入本张</button></p>
      </section>
      <section v-if="entered.length" class="card">
        <h2>本次已录入 <small>{{ entered.length }} 张</small></h2>
        <table class="t tight">
          <tbody>
            <tr v-for="paper in entered.slice(0, 8)" :key="paper.voterId">
              <td>{{ paper.label }}</td>
              <td><span :class="paper.standing === 'counted' ? 'soft' : 'tag wait'">{{ STANDINGS[paper.standing] }}</span> <span v-if="paper.warnings.length" class="tag late">代理人待核实</span></td>
              <td class="n"><button class="link" :aria-label="'更正' + paper.label" @click="form?.correct(paper.voterId, paper.code)">更正</button></td>
            </tr>
          </tbody>
        </table>
      </section>
    </div>
  </div>
  <FormDialog v-if="finding" title="按门牌查找" deed="确定" :run="async () => form?.openVoter(home!.voter_id)" @close="finding = false">
    <DoorFinder v-model="home" :motion-id="id" />
  </FormDialog>
</template>

<style scoped>
.cols { grid-template-columns: minmax(0, 1fr) 400px; }
.wide { grid-template-columns: minmax(0, 1fr) 560px; }
.pile { margin-bottom: 10px; }
.loose { display: block; width: 100%; }
</style>
