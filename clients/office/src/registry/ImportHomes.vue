<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import type { Schema } from '../api/client'
import PageTurner from '../parts/PageTurner.vue'
import codes from '../../../words.json'
import { CODES, count } from '../words'

// The homes that a list adds, changes and lacks. With a model, the clerk can let the list replace manual entries.
type Report = Schema['StaffReportBody']
type Home = NonNullable<Report['estates'][number]['homes']>[number]
type Difference = NonNullable<Home['differences']>[number]

const props = defineProps<{ report: Report }>()
const overruled = defineModel<string[]>()

const PAGE_SIZE = 10
const tabs = Object.entries(codes.home_change).filter(([kind]) => kind !== 'removed' || props.report.changes.removed)
const BY_URGENCY = ['removed', 'kept', 'updated', 'created', 'missing'] as const
const countOf = (kind: string): number => props.report.changes[kind as Home['kind']] ?? 0
const open = ref<string>(BY_URGENCY.find(countOf) ?? 'created')
const page = ref(1)
watch(open, () => (page.value = 1))

const homes = computed(() =>
  props.report.estates.flatMap(({ name, homes }) =>
    (homes ?? []).filter((home) => home.kind === open.value).map((home) => ({ ...home, label: name + home.label })),
  ),
)
const shown = computed(() => homes.value.slice((page.value - 1) * PAGE_SIZE, page.value * PAGE_SIZE))
const unlisted = computed(() => countOf(open.value) - homes.value.length)
const hasDetails = computed(() => !['missing', 'removed'].includes(open.value))
const canOverrule = computed(() => open.value === 'kept' && !!overruled.value)
const takesEffect = (home: Home): boolean => home.kind !== 'kept' || !!overruled.value?.includes(home.property_id!)

function describe({ name, stored, listed, codes }: Difference): string {
  if (!stored && !listed) return name
  const [was, is] = [stored, listed].map((value) => (codes ? CODES[codes][value] : value) || '（空）')
  if (open.value === 'created') return `${name}：${is}`
  return open.value === 'kept' ? `${name}：现为 ${was}，表格里是 ${is}` : `${name}：${was} → ${is}`
}
</script>

<template>
  <div class="homes" role="region" aria-label="房屋的变化">
    <div class="tabs">
      <button
        v-for="[kind, words] in tabs"
        :key="kind"
        type="button"
        :class="{ on: kind === open }"
        :aria-pressed="kind === open"
        @click="open = kind"
      >
        {{ words }} {{ count(countOf(kind)) }}
      </button>
    </div>
    <p v-if="!countOf(open)" class="soft">没有这样的房屋。</p>
    <p v-else-if="open === 'missing'" class="soft">这些房屋仍然保留。已经拆除或者重复录入的，请到房屋页面注销。</p>
    <p v-else-if="open === 'removed'" class="soft">按楼栋建立、与表格对不上的房屋。撤销导入即可恢复。</p>
    <p v-else-if="canOverrule" class="told">
      这些房屋手工登记过，表格里还是此前的内容，不予覆盖。确实是表格对的，请逐户勾选。
    </p>
    <table v-if="homes.length" class="t tight">
      <thead>
        <tr>
          <th>房屋</th>
          <th v-if="hasDetails">内容</th>
          <th v-if="canOverrule">处理</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="home in shown" :key="home.property_id ?? home.label">
          <td>
            <RouterLink v-if="home.property_id" :to="`/homes/${home.property_id}`" target="_blank" rel="opener">{{
              home.label
            }}</RouterLink>
            <template v-else>{{ home.label }}</template>
          </td>
          <td v-if="hasDetails" class="details">
            {{ home.differences?.map(describe).join('；') || (open === 'updated' ? '其他信息' : '') }}
            <p v-if="home.consequences && takesEffect(home)" class="hint">{{ home.consequences.join('；') }}</p>
          </td>
          <td v-if="canOverrule">
            <label><input v-model="overruled" type="checkbox" :value="home.property_id" />以表格为准</label>
          </td>
        </tr>
      </tbody>
    </table>
    <PageTurner v-if="homes.length > PAGE_SIZE" v-model="page" :total="homes.length" :size="PAGE_SIZE" unit="户" />
    <p v-if="unlisted > 0" class="soft">有 {{ count(unlisted) }} 户没有逐户列出。</p>
  </div>
</template>

<style scoped>
.homes {
  display: grid;
  gap: 8px;
}
.tabs {
  padding: 0 0 8px;
}
.t td {
  white-space: nowrap;
}
.t td.details {
  width: 70%;
  white-space: normal;
}
label {
  display: flex;
  align-items: center;
  gap: 6px;
}
</style>
