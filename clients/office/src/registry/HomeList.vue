<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { allPages, api, want } from '../api/client'
import { useQuery } from '../api/query'
import DoorSearch from '../parts/DoorSearch.vue'
import LoadState from '../parts/LoadState.vue'
import MenuButton from '../parts/MenuButton.vue'
import PageHead from '../parts/PageHead.vue'
import PageTurner from '../parts/PageTurner.vue'
import { area, CODES } from '../words'
import AreaField from './AreaField.vue'
import HomeNew from './HomeNew.vue'
import OwnerPhones from './OwnerPhones.vue'
import { opening } from './reveal'
import RevealPurpose from './RevealPurpose.vue'

const SIZE = 50
const route = useRoute()
const router = useRouter()
const text = (name: string) => (route.query[name] as string | undefined) ?? ''
const change = (query: Record<string, string | number>) => router.replace({ query: { ...route.query, page: undefined, ...query } })
const page = computed({ get: () => Number(text('page')) || 1, set: (n) => void change({ page: n }) })
const estate = computed(() => text('estate'))
const building = computed(() => text('building'))
const back = computed(() => text('back')) // the draft that sent one here
const onlyIncomplete = computed(() => text('incomplete') === 'any')
const retired = computed(() => !!text('retired'))
const FILTERS = [
  { name: 'let', words: '出租的', query: { occupancy: 'let' } },
  { name: 'empty', words: '空置的', query: { occupancy: 'empty' } },
  { name: 'no_address', words: '出租、空置且缺地址的', query: { no_address: true } },
  { name: 'wrong_number', words: '号码有误的', query: { wrong_number: true } },
  { name: 'note_hints', words: '备注提到去世或过户的', query: { note_hints: true } },
] as const
const filter = computed({ get: () => text('only'), set: (only) => void change({ only }) })
const door = computed({ get: () => text('q'), set: (q) => void change({ q, building: '' }) })

const buildings = useQuery(async () => (estate.value ? (await want(allPages.GET('/api/v1/staff/estates/{id}/buildings', { params: { path: { id: estate.value } } }))).items : []))
const homes = useQuery(() => {
  const query = {
    q: door.value || undefined,
    page: page.value, page_size: SIZE, retired: retired.value || undefined, ...FILTERS.find((f) => f.name === filter.value)?.query,
    ...(estate.value && { estate_id: estate.value }), ...(building.value && { building: building.value }), ...(onlyIncomplete.value && { incomplete: 'any' as const }),
  }
  return want(api.GET('/api/v1/staff/properties', { params: { query } }))
})
const title = computed(() => {
  const name = estate.value ? (homes.data.value?.items?.[0]?.estate ?? '') : ''
  return name + (retired.value ? '已注销的房屋' : onlyIncomplete.value ? '待补的房屋' : '房屋名册')
})
const homeIds = computed(() => homes.data.value?.items.map((home) => home.id) ?? [])
const hasRemarks = computed(() => homes.data.value?.items.some((home) => home.note_masked))
const adding = ref(false)
const ownerWords = (names: string[]) => names.slice(0, 3).join('、') + (names.length > 3 ? `等 ${names.length} 人` : '')
const lacksArea = (incomplete: string) => incomplete.startsWith('area')
</script>

<template>
  <PageHead :title="title" :estate-id="estate" :lead="onlyIncomplete ? '待补的也算在表决总数里。面积照不动产权证填写，回车保存，到下一户。' : undefined">
    <template v-if="!estate" #crumb><RouterLink to="/estates">小区</RouterLink></template>
    <DoorSearch v-model="door" />
    <select v-if="!onlyIncomplete" v-model="filter" class="in filter" aria-label="筛选">
      <option value="">不筛选</option>
      <option v-for="f in FILTERS" :key="f.name" :value="f.name">{{ f.words }}</option>
    </select>
    <button v-if="estate && !retired" @click="adding = true">新增房屋</button>
    <MenuButton words="更多">
      <button v-if="!onlyIncomplete" @click="change({ retired: retired ? '' : 1, building: '' })">{{ retired ? '在册的房屋' : '已注销的房屋' }}</button>
      <RouterLink v-if="estate && !back" class="button" :to="'/exports?kind=roster&of=' + estate">导出名册</RouterLink>
    </MenuButton>
    <RouterLink v-if="back" class="button go" :to="`/motions/${back}/draft`">回到表决</RouterLink>
    <RouterLink v-else-if="estate && !retired" class="button go" :to="'/motions/new?estate=' + estate">发起表决</RouterLink>
  </PageHead>
  <HomeNew v-if="adding" :estate-id="estate" :building="building" @close="adding = false" />
  <section class="card flat">
    <div v-if="!onlyIncomplete && (buildings.data.value?.length ?? 0) > 1" class="tabs">
      <button :class="{ on: !building }" :aria-pressed="!building" @click="change({ building: '' })">全部</button>
      <button v-for="b in buildings.data.value" :key="b.id" :class="{ on: building === b.building }" :aria-pressed="building === b.building" @click="change({ building: b.building })">{{ b.building }}</button>
    </div>
    <div class="inside">
      <RevealPurpose v-if="estate && !retired" :key="estate" :home-ids="homeIds" />
      <LoadState :data="homes.data.value" :failed="homes.failed.value" @again="homes.refresh">
        <div v-if="door && !homes.data.value?.total" class="empty"><p>当前列表中没有这个门牌。</p></div>
        <div v-else-if="!homes.data.value?.total" class="empty"><p>{{ onlyIncomplete ? '没有待补的房屋，都完整了。' : filter ? '没有符合条件的房屋。' : '暂无房屋。' }}</p><p v-if="!onlyIncomplete && !filter && !retired" class="acts"><RouterLink class="button" to="/estates/import">导入名册</RouterLink></p></div>
        <template v-else>
          <table class="t tight">
            <thead><tr><th v-if="!estate">小区</th><th>房屋</th><th>产权人</th><th>手机绑定</th><th>用途</th><th class="n">面积（㎡）</th><th v-if="hasRemarks">备注</th><th v-if="onlyIncomplete">待补内容</th><td v-else /></tr></thead>
            <tbody>
              <tr v-for="home in homes.data.value.items" :key="home.id">
                <td v-if="!estate" class="soft">{{ home.estate }}</td>
                <td><RouterLink :to="'/homes/' + home.id">{{ home.label }}</RouterLink></td>
                <td>
                  <OwnerPhones :home-id="home.id" without-remark>{{ ownerWords(home.owners_masked) }}</OwnerPhones>
                  <span v-if="home.wrong_number" class="tag late">号码有误</span>
                </td>
                <td>
                  <div v-for="(b, i) in home.bindings" :key="i">
                    {{ b.name_masked }} <span class="soft">{{ CODES.relation[b.relation] }}</span><span v-if="b.status === 'pending'" class="tag" :class="b.to_answer ? 'none' : 'wait'">{{ b.to_answer ? '仅手机作答' : '待核实' }}</span>
                  </div>
                  <span v-if="!home.bindings.length" class="soft">未绑定</span>
                </td>
                <td class="soft">{{ CODES.use[home.use] }} <span v-if="home.occupancy" class="tag none">{{ CODES.occupancy[home.occupancy] }}</span></td>
                <td class="n">{{ home.area_m2 === null ? '' : area(home.area_m2) }}</td>
                <td v-if="hasRemarks" class="remark">
                  {{ opening?.homes.get(home.id)?.note ?? home.note_masked }}
                  <span v-for="hint in home.note_hints" :key="hint" class="tag wait">{{ CODES.remark_hint[hint] }}</span>
                </td>
                <td>
                  <span v-if="home.retired_at" class="tag none">已注销</span>
                  <AreaField v-else-if="lacksArea(home.incomplete)" :home="home" />
                  <RouterLink v-else-if="home.incomplete" :to="'/homes/' + home.id">{{ CODES.incomplete[home.incomplete] ?? '信息不全' }}</RouterLink>
                </td>
              </tr>
            </tbody>
          </table>
          <PageTurner v-model="page" :total="homes.data.value.total" :size="SIZE" unit="户" />
        </template>
      </LoadState>
    </div>
  </section>
</template>

<style scoped>
.tabs { flex-wrap: wrap; }
.inside > .reveal-purpose { margin-bottom: 8px; }
.filter { width: auto; margin: 0; }
.inside { padding: 12px 20px 16px; }
.remark { max-width: 24em; white-space: normal; overflow-wrap: anywhere; }
</style>
