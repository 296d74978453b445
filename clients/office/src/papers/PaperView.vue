<script setup lang="ts">
import { computed, onMounted, onUnmounted, ref, watch } from 'vue'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import { findStrips } from './bands'
import { bareCode } from './choices'
import type { Page } from './pages'

// A paper for both clerks: the question that has the focus above the signature, or else its pages whole.
const props = defineProps<{ pages: Page[]; band: string }>()
const emit = defineEmits<{ turn: [] }>()
const zoom = ref(0) // 0 follows the question, 1 fits whole pages
const shift = ref(0) // for pages that were scanned out of order
watch(
  () => props.pages[0]?.url,
  () => {
    if (zoom.value > 1) zoom.value = 0
    shift.value = 0
  },
)

const code = computed(() => props.pages.find((page) => page.place)?.code ?? '')
const coded = computed(() => props.pages.filter((page) => page.place && page.code === code.value))
const measured = useQuery(async () => {
  const of = code.value
  const params = { path: { code: bareCode(of) } }
  return of ? { of, ...(await want(api.GET('/api/v1/staff/sheets/{code}/layout', { params }))) } : undefined
})
const layout = computed(() => (measured.data.value?.of === code.value ? measured.data.value.pages : []))

const strips = computed(() => {
  if (coded.value.length < layout.value.length) return undefined
  const ordered = coded.value.map((_, i, all) => all[(i + shift.value) % all.length]!)
  const question = findStrips(layout.value, ordered, props.band)
  const signature = findStrips(layout.value, ordered, 'signature').find((s) => s.page >= (question[0]?.page ?? 0))
  const owner = findStrips(layout.value, ordered, 'owner')[0]!
  return question.length && signature ? { owner, question, signature } : undefined
})
const following = computed(() => !zoom.value && strips.value)

const enlarge = (by: number) => (zoom.value = Math.min(5, Math.max(1, (zoom.value || 1) + by)))
const tools = computed(() =>
  [
    {
      key: 'F',
      words: zoom.value ? '跟随议题' : '整页',
      shown: !!strips.value,
      run: () => (zoom.value = zoom.value ? 0 : 1),
    },
    { key: 'P', words: '换页', shown: !!following.value && coded.value.length > 1, run: () => shift.value++ },
    { key: '+', words: '放大', shown: true, run: () => enlarge(1) },
    { key: '-', words: '缩小', shown: zoom.value > 1, run: () => enlarge(-1) },
    { key: 'R', words: '旋转', shown: props.pages.some((page) => !page.place), run: () => emit('turn') },
  ].filter((tool) => tool.shown && props.pages.length),
)

function key(event: KeyboardEvent) {
  const typing = (event.target as Element).closest('input, textarea, select, dialog')
  if (typing || event.ctrlKey || event.metaKey || event.altKey) return
  const tool = tools.value.find(({ key }) => key === event.key.toUpperCase().replace('=', '+'))
  if (!tool) return
  event.preventDefault() // the form must not take it for a slip
  tool.run()
}
onMounted(() => addEventListener('keydown', key))
onUnmounted(() => removeEventListener('keydown', key))
</script>

<template>
  <section class="card flat viewer">
    <div class="tabs">
      <slot name="head" />
      <button v-for="tool in tools" :key="tool.key" @mousedown.prevent @click="tool.run">
        {{ tool.words }} <span class="key-cap">{{ tool.key }}</span>
      </button>
    </div>
    <p v-if="pages.length < layout.length" class="told">
      本票应有 {{ layout.length }} 页，这里只有 {{ pages.length }} 页，请对照原件。
    </p>
    <p v-else-if="following && pages.length > layout.length" class="told">
      另附 {{ pages.length - layout.length }} 页，请按 F 查看。
    </p>
    <template v-if="following">
      <svg class="owner" role="img" aria-label="票面上的房屋和产权人" :viewBox="following.owner.viewBox">
        <image v-bind="following.owner.image" />
      </svg>
      <svg
        v-for="strip in following.question"
        :key="strip.page"
        class="question"
        role="img"
        aria-label="票面上的当前议题"
        :viewBox="strip.viewBox"
      >
        <image v-bind="strip.image" />
        <rect x="30" width="4" :y="strip.top" :height="strip.height" />
      </svg>
      <svg class="signature" role="img" aria-label="票面上的签名" :viewBox="following.signature.viewBox">
        <image v-bind="following.signature.image" />
      </svg>
    </template>
    <div v-else class="frame" tabindex="0" role="region" aria-label="纸质票">
      <slot v-if="!pages.length" />
      <div
        v-else-if="zoom || !measured.loading.value"
        class="whole"
        :style="{ width: (zoom || 1) * 100 + '%', height: (zoom || 1) * 100 + '%' }"
      >
        <img v-for="(page, i) in pages" :key="page.url" :src="page.url" :alt="`纸质票照片，第 ${i + 1} 页`" />
      </div>
    </div>
  </section>
</template>

<style scoped>
.viewer {
  display: flex;
  flex: 1 1 0;
  flex-direction: column;
  min-height: 300px;
}
.tabs {
  flex-wrap: wrap;
  align-items: center;
  padding: 4px 8px;
}
.told {
  padding: 2px 14px;
}
.question,
.frame {
  flex: 1 1 0;
  width: 100%;
  min-height: 0;
}
.question rect {
  fill: var(--brand);
}
.owner {
  flex: none;
  width: 100%;
  border-bottom: 3px solid var(--line);
}
.signature {
  flex: none;
  width: 100%;
  max-height: 150px;
  border-top: 3px solid var(--line);
}
.frame {
  position: relative;
  display: grid;
  overflow: auto;
  text-align: center;
}
.whole {
  position: absolute;
  display: flex;
}
.whole img {
  flex: 1 1 0;
  min-width: 0;
  height: 100%;
  object-fit: contain;
  object-position: left top;
}
</style>
