<script setup lang="ts">
import { computed, onMounted, onUnmounted, ref, watch } from 'vue'
import { useRouter } from 'vue-router'
import { api, want, type Schema } from '../api/client'
import { loadSections, type Section } from '../api/manual'
import { asRefusal } from '../api/refusal'
import type { StaffMember } from '../api/session'
import { findActions, findSections, type Action } from '../search/find'
import LineIcon from './LineIcon.vue'

// One search for whoever stands at the counter or calls: a name, a door, a
// telephone number. It also finds actions, and sections of the manual.
type Hit = Schema['ReportingHit']
const props = defineProps<{ member: StaffMember }>()
const findsRecords = ['search', 'registry.read'].every((right) => props.member.rights.includes(right))
const router = useRouter()
const words = ref('')
const hits = ref<Hit[]>()
const hasMore = ref(false)
const manual = ref<Section[]>([])
const isAsked = computed(() => words.value.trim().length >= 2)
const actions = computed(() => (isAsked.value ? findActions(words.value, props.member.rights) : []))
const sections = computed(() => (isAsked.value ? findSections(words.value, manual.value, actions.value[0]) : []))
const begun = ref<Action>() // its hint stays in sight
const refused = ref('')
const field = ref<HTMLInputElement>()
let timer = 0

const PAGES: Record<Hit['kind'], (hit: Hit) => string> = {
  estate: (hit) => '/estates/' + hit.id,
  home: (hit) => '/homes/' + hit.id,
  person: (hit) => '/homes/' + hit.id,
  motion: (hit) => '/motions/' + hit.id,
  case: (hit) => '/complaints/' + hit.id,
  scheme: (hit) => '/schemes/' + hit.id,
  project: (hit) => '/projects/' + hit.id,
}

async function look() {
  const q = words.value.trim()
  if (q.length < 2) return
  try {
    const records = findsRecords ? want(api.GET('/api/v1/staff/search', { params: { query: { q } } })) : undefined
    const [found, headings] = await Promise.all([records, loadSections()])
    manual.value = headings
    if (q !== words.value.trim()) return
    hits.value = found?.items ?? []
    hasMore.value = !!found?.more
    refused.value = ''
  } catch (error) {
    refused.value = asRefusal(error).message
  }
}
watch(words, () => {
  clearTimeout(timer)
  hits.value = undefined
  refused.value = ''
  timer = window.setTimeout(look, 250)
})

function begin(action: Action) {
  begun.value = action
  void router.push(action.address)
  words.value = ''
}

/** Enter opens what stands first. */
function openFirst() {
  if (!hits.value) return
  if (hits.value[0]) open(hits.value[0])
  else if (actions.value[0]) begin(actions.value[0])
  else if (sections.value[0]) window.open(sections.value[0].address, '_blank', 'noopener')
}

// A hint lasts for the list and the page that is picked from it.
let pagesSinceHint = 0
watch(begun, () => (pagesSinceHint = 0))
watch(() => router.currentRoute.value.path, (path) => {
  if (path !== begun.value?.address && ++pagesSinceHint > 1) begun.value = undefined
})

function open(hit: Hit) {
  void router.push(PAGES[hit.kind](hit))
  words.value = ''
}

function slash(event: KeyboardEvent) {
  if (event.key !== '/' || /INPUT|TEXTAREA|SELECT/.test((event.target as Element).tagName)) return
  event.preventDefault()
  field.value?.focus()
}
onMounted(() => addEventListener('keydown', slash))
onUnmounted(() => removeEventListener('keydown', slash))
</script>

<template>
  <form class="search" role="search" @submit.prevent="openFirst" @keydown.esc="words = ''">
    <LineIcon name="search" />
    <input ref="field" v-model="words" :aria-label="findsRecords ? '查找姓名、门牌、电话、功能' : '查找功能和手册'" placeholder="查找 /" autocomplete="off" />
    <ul v-if="hits || refused" aria-label="找到的">
      <li v-for="hit in hits" :key="hit.kind + hit.id">
        <button type="button" @click="open(hit)">{{ hit.label }}<small>{{ hit.detail }}</small></button>
      </li>
      <li v-if="hits && hasMore" class="none">还有没列出的，请写得更完整些。</li>
      <li v-for="action in actions" :key="action.name">
        <button type="button" @click="begin(action)">{{ action.name }}<small>{{ action.hint ?? '去办理' }}</small></button>
      </li>
      <li v-for="section in sections" :key="section.address">
        <a class="button" :href="section.address" target="_blank" rel="noopener" @click="words = ''">{{ section.heading }}<small>手册：{{ section.page }}</small></a>
      </li>
      <li v-if="refused" class="none">{{ refused }}</li>
      <li v-else-if="!hits?.length && !actions.length && !sections.length" class="none">
        没有找到。可以输入{{ findsRecords ? '全名、门牌、电话后四位、投诉里的话，或者' : '' }}要办的事。
      </li>
    </ul>
    <p v-if="begun?.hint" class="begun" role="status">{{ begun.name }}：{{ begun.hint }}。<button type="button" class="link" @click="begun = undefined">知道了</button></p>
  </form>
</template>

<style scoped>
.search { position: relative; padding: 0 14px 10px; }
.search > .icon { position: absolute; margin: 9px 0 0 10px; pointer-events: none; }
input { width: 100%; padding: 5px 8px 5px 31px; border: 1px solid transparent; border-radius: var(--radius); background: rgba(255, 255, 255, .1); color: #fff; font: inherit; }
input:focus { outline-color: #fff; }
input::placeholder { color: #dcebe9; }
ul { position: fixed; left: 12px; z-index: 10; width: 420px; max-height: 60vh; overflow: auto; margin: 4px 0 0; padding: 6px; list-style: none; background: var(--surface); color: var(--ink); border: 1px solid var(--line); border-radius: 8px; box-shadow: 0 8px 30px rgba(28, 38, 48, .16); }
li button, li .button { display: flex; justify-content: space-between; align-items: baseline; gap: 12px; width: 100%; padding: 6px 14px; border: 0; color: var(--ink); text-align: left; white-space: normal; }
.begun { margin-top: 8px; padding: 6px 8px; border-radius: var(--radius); background: var(--wait-soft); color: var(--ink); font-size: 13px; }
li > :hover, li > :focus { background: var(--brand-soft); }
li small { color: var(--ink-2); opacity: 1; }
.none { padding: 8px 14px; color: var(--ink-2); }
@media (max-width: 960px) {
  .search { flex: 1; padding: 6px 12px; }
  ul { width: calc(100vw - 24px); max-width: 420px; }
}
</style>
