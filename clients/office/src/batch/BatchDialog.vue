<script setup lang="ts">
import { computed, onMounted, onUnmounted, ref, shallowRef, useSlots } from 'vue'
import { useAction } from '../api/action'
import ActionNote from '../parts/ActionNote.vue'
import FormDialog from '../parts/FormDialog.vue'
import ModalDialog from '../parts/ModalDialog.vue'
import PdfView from '../parts/PdfView.vue'
import ProgressLine from '../parts/ProgressLine.vue'
import { comparePlaces } from '../polls/poll'
import { planLine, runLine, type Batch, type Estate, type Line, type Sample } from './batch'

// One act for several estates: the form in the slot, if there is one, and then one list. The list has each estate's
// warnings before the act, and its outcome after it.
const props = defineProps<{
  title: string
  deed: string
  estates: Estate[]
  batch: Batch
  keep?: object
  hint?: string
  doneHint?: string // in its place, once something is done
  atOnce?: boolean // the list waits for the clerk only if it has a warning or a failure
}>()
const emit = defineEmits<{ close: [] }>()
const hasForm = !!useSlots().default

const lines = ref<Line[]>([])
const inState = (...states: Line['state'][]): Line[] => lines.value.filter((line) => states.includes(line.state))
const chosen = computed((): Line[] => inState('ready').filter((line) => line.isTicked))
const done = computed((): Line[] => inState('done'))
const left = computed((): Line[] => inState('failed', 'waiting'))

const WORDS = { waiting: '未检查', ready: '可' + props.deed, skipped: '跳过', done: '已完成', failed: '未办成' }
const LOOKS = { waiting: 'none', ready: 'note', skipped: 'none', done: 'done', failed: 'late' }

const progress = ref({ label: '', done: 0, total: 0 })
const isStopped = ref(false)

async function goThrough(some: Line[], verb: string, work: (line: Line) => Promise<void>): Promise<void> {
  isStopped.value = false
  for (const [i, line] of some.entries()) {
    if (isStopped.value) return
    progress.value = { label: `正在${verb} ${i + 1}/${some.length}：${line.name}`, done: i, total: some.length }
    await work(line)
  }
}

let working = Promise.resolve()
const { run: act, busy, refused } = useAction((work: () => Promise<void>) => (working = work()))

// What a check has stored must not outlast the dialog, however the clerk leaves it.
const abandon = (): void => props.batch.abandon?.()
addEventListener('pagehide', abandon)
onUnmounted(async () => {
  isStopped.value = true
  await Promise.allSettled([working])
  await props.batch.cleanUp?.()
  removeEventListener('pagehide', abandon)
})

const hasWarning = (line: Line): boolean => line.state === 'ready' && !!line.plan?.warnings?.length
const warned = computed((): number => lines.value.filter(hasWarning).length)

// What needs the clerk's eye comes first, because the list scrolls.
const rankOf = (line: Line): number => (line.state === 'failed' ? 0 : hasWarning(line) ? 1 : 2)
const shown = computed((): Line[] =>
  busy.value ? lines.value : [...lines.value].sort((a, b) => rankOf(a) - rankOf(b)),
)

const sample = shallowRef<Sample>()
const DOUBLE_CLICK_MS = 400

async function check(): Promise<void> {
  const pause = new Promise((resolve) => setTimeout(resolve, DOUBLE_CLICK_MS)) // a double click must publish nothing
  await goThrough(left.value, '检查', (line) => planLine(line, props.batch))
  sample.value ??= await props.batch.loadSample?.()
  await pause
}

async function checkAndGoOn(): Promise<void> {
  await check()
  if (!props.atOnce || isStopped.value || warned.value || left.value.length) return
  await carryOut()
  if (!hasForm && done.value.length === lines.value.length) emit('close')
}

async function begin(): Promise<void> {
  const estates = [...props.estates].sort((a, b) => comparePlaces(a.name, b.name))
  lines.value = estates.map(({ estate_id, name }) => ({ estate_id, name, state: 'waiting', isTicked: false }))
  sample.value = undefined
  void act(checkAndGoOn)
}

async function carryOut(): Promise<void> {
  await goThrough(chosen.value, props.deed, runLine)
  if (done.value.length) await props.batch.finish?.()
}

async function leave(): Promise<void> {
  progress.value = { label: '正在收尾', done: 0, total: 1 }
  await props.batch.cleanUp?.()
  if (hasForm && !done.value.length) lines.value = []
  else emit('close')
}

onMounted(() => hasForm || begin())
</script>

<template>
  <ModalDialog
    v-if="lines.length"
    class="batch"
    :class="{ sampled: batch.loadSample }"
    :title="title"
    :stays="busy"
    @close="act(leave)"
  >
    <div v-if="batch.loadSample" class="sample" role="region" aria-label="公告预览" tabindex="0">
      <PdfView v-if="sample" v-bind="sample" />
    </div>
    <div class="list" role="region" aria-label="各小区" tabindex="0">
      <table class="t tight">
        <tbody>
          <tr v-for="line in shown" :key="line.estate_id">
            <td>
              <label
                ><input v-if="line.state === 'ready'" v-model="line.isTicked" type="checkbox" :disabled="busy" />{{
                  line.name
                }}</label
              >
            </td>
            <td>
              <span class="tag" :class="LOOKS[line.state]">{{ WORDS[line.state] }}</span>
            </td>
            <td v-if="line.state === 'failed'" class="late">{{ line.error }}</td>
            <td v-else>
              {{ line.plan?.note }}
              <p v-for="warning in line.plan?.warnings" :key="warning" class="amber">{{ warning }}</p>
            </td>
          </tr>
        </tbody>
      </table>
    </div>
    <ProgressLine v-if="busy" v-bind="progress" />
    <p v-else class="told" :class="{ ok: !left.length && !warned }" role="status">
      共 {{ lines.length }} 个小区<template v-for="(words, state) in WORDS" :key="state">{{
        inState(state).length ? `，${words} ${inState(state).length} 个` : ''
      }}</template
      >。{{ warned ? `${warned} 个有提醒。` : '' }}{{ done.length && doneHint !== undefined ? doneHint : hint }}
    </p>
    <ActionNote :refused="refused" />
    <div v-if="busy" class="ends">
      <button :disabled="isStopped" @click="isStopped = true">停止</button><button class="go" disabled>请稍候</button>
    </div>
    <div v-else class="ends">
      <button @click="act(leave)">{{ done.length ? '关闭' : hasForm ? '返回修改' : '返回' }}</button>
      <button v-if="left.length" @click="act(check)">重试 {{ left.length }} 个</button>
      <button v-if="done.length && batch.finish" @click="act(batch.finish)">再下载一次</button>
      <slot v-if="done.length" name="after" :done="done" />
      <button v-if="chosen.length" class="go" @click="act(carryOut)">{{ deed }} {{ chosen.length }} 个小区</button>
    </div>
  </ModalDialog>
  <FormDialog
    v-else-if="hasForm"
    :title="`${title}：${estates.length} 个小区`"
    :deed="atOnce ? `${deed} ${estates.length} 个小区` : '下一步'"
    stays
    :keep="keep"
    :run="begin"
    @close="$emit('close')"
  >
    <slot />
  </FormDialog>
</template>

<style scoped>
dialog.batch {
  width: min(860px, calc(100vw - 40px));
}
/* The sheet stands at the left, as high as the window allows. */
@media (min-width: 901px) {
  dialog.sampled {
    --sheet: min(620px, 100vh - 130px);
    width: min(1120px, calc(100vw - 40px));
    min-height: calc(var(--sheet) + 42px);
    padding-left: calc(var(--sheet) / 1.414 + 48px);
  }
  .sample {
    position: absolute;
    top: 20px;
    left: 24px;
    width: calc(var(--sheet) / 1.414);
    height: calc(var(--sheet) + 2px);
    overflow-y: auto;
  }
}
.list {
  max-height: 56vh;
  margin-bottom: 12px;
  overflow-y: auto;
}
td:last-child {
  width: 66%;
}
td label {
  color: var(--ink);
  font-size: 14px;
}
label > input {
  display: inline;
  width: auto;
  min-height: 0;
  margin: 0 6px 0 0;
  accent-color: var(--brand);
}
</style>
