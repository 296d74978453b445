<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRoute } from 'vue-router'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import LineIcon from '../parts/LineIcon.vue'
import LoadState from '../parts/LoadState.vue'
import PageHead from '../parts/PageHead.vue'
import PageTurner from '../parts/PageTurner.vue'
import PhoneLinks from '../phones/PhoneLinks.vue'
import { CODES, day } from '../words'
import BindingCase from './BindingCase.vue'
import { summarize } from './bindings'
import WrongTries from './WrongTries.vue'

const SIZE = 20
const TABS = {
  pending: { words: '待核对', empty: '没有待核对的居民。', query: { status: 'pending' } },
  to_answer: { words: '手机作答的', empty: '没有需要核实的手机作答居民。', query: { queue: 'to_answer' } },
  unlisted: { words: '待改名册', empty: '已通过的产权人都在名册上。', query: { queue: 'unlisted' } },
  review: { words: '待复核', empty: '没有待复核的申请。', query: { queue: 'review' } },
  decided: { words: '已办理', empty: '还没有办理过的申请。', query: { queue: 'decided' } },
} as const
type Tab = keyof typeof TABS

const route = useRoute()
const estate = computed(() => route.query.estate as string | undefined)
const tab = computed((): Tab => (String(route.query.tab) in TABS ? (route.query.tab as Tab) : 'pending'))
const page = ref(1)
const chosen = ref('')
const outcome = ref('')
watch(tab, () => {
  page.value = 1
  outcome.value = ''
})

const { data, failed, refresh } = useQuery(() => {
  const place = { estate_id: estate.value, property_id: route.query.home as string | undefined }
  const query = { ...TABS[tab.value].query, ...place, page: page.value, page_size: SIZE }
  return want(api.GET('/api/v1/staff/bindings', { params: { query } }))
})
watch(data, (list) => {
  if (!list?.items.length) page.value = 1
})
const opened = computed(() => data.value?.items.find((request) => request.id === chosen.value) ?? data.value?.items[0])

function choose(id: string): void {
  chosen.value = id
  outcome.value = ''
}

async function settle(words: string): Promise<void> {
  outcome.value = `${opened.value!.label}：${words}`
  await refresh()
}
</script>

<template>
  <PageHead title="核对身份" :estate-id="estate">
    <template #crumb><RouterLink to="/estates">小区</RouterLink></template>
    <small class="soft"><LineIcon name="eye" /> 查看姓名、电话和照片会留下记录</small>
  </PageHead>
  <WrongTries />
  <p v-if="tab === 'to_answer'" class="told">
    这些居民只为在手机上作答留了姓名。参加业主表决、加装电梯或出资，须先核实身份：送票或上门时看过证件，就可以在这里通过。
    <PhoneLinks v-if="estate" :estate-id="estate" />
  </p>
  <p v-if="outcome" class="told ok" role="status">{{ outcome }}</p>
  <div class="cols">
    <section class="card flat">
      <nav class="tabs" aria-label="申请">
        <RouterLink
          v-for="({ words }, name) in TABS"
          :key="name"
          :class="{ on: name === tab }"
          :aria-current="name === tab"
          :to="{ query: { ...route.query, tab: name } }"
          >{{ words }}</RouterLink
        >
      </nav>
      <ul class="pick-list">
        <li v-for="request in data?.items" :key="request.id" :class="{ on: request === opened }">
          <button :aria-current="request === opened" @click="choose(request.id)">
            <small v-if="!estate">{{ request.estate }}</small>
            <div>
              <b>{{ request.label }}</b> <small class="n">{{ day(request.decided_at ?? request.created_at) }}</small>
            </div>
            <div>
              <small>{{ request.name }} {{ CODES.relation[request.relation] }}</small>
              <span class="tag" :class="summarize(request).tone">{{ summarize(request).words }}</span>
            </div>
          </button>
        </li>
      </ul>
      <div class="inside">
        <LoadState :data="data" :failed="failed" @again="refresh">
          <PageTurner v-if="data?.total" v-model="page" :total="data.total" :size="SIZE" unit="位" />
          <p v-else class="empty">{{ TABS[tab].empty }}</p>
          <RouterLink v-if="route.query.home" :to="{ query: { estate, tab } }">只显示了这一户，看全部</RouterLink>
        </LoadState>
      </div>
    </section>
    <BindingCase v-if="opened" :key="opened.id" :request="opened" @settled="settle" />
  </div>
</template>

<style scoped>
.cols {
  grid-template-columns: 250px 1fr;
}
.tabs {
  flex-wrap: wrap;
  gap: 0;
  padding: 10px 8px;
}
.tabs a {
  padding: 3px 7px;
}
.told {
  margin-bottom: 12px;
}
.pick-list li {
  padding: 0;
  border-top: 0;
  border-bottom: 1px solid var(--line);
}
li button {
  width: 100%;
  padding: 9px 20px;
  border: 0;
  background: none;
  text-align: left;
  white-space: normal;
  outline-offset: -2px;
}
.inside {
  padding: 0 20px 14px;
}
</style>
