<script setup lang="ts">
import { computed, ref } from 'vue'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import LoadState from '../parts/LoadState.vue'
import ChoiceBar from '../parts/ChoiceBar.vue'
import { checkFields } from '../parts/fields'
import HundredthsInput from '../parts/HundredthsInput.vue'
import { STATES, type Content, type Entry } from './scheme'

// What may be renovated, class by class, beside what residents wished for and
// complained of.
const props = defineProps<{ scope: { type: 'estate' | 'building' | 'unit'; id: string } }>()
const entries = defineModel<Entry[]>({ required: true })

const catalogue = useQuery(() => want(api.GET('/api/v1/staff/scheme-catalogue')))
const advice = useQuery(async () => (props.scope.id ? want(api.POST('/api/v1/staff/schemes/suggest', { body: { scope: props.scope } })) : undefined))
const classes = computed(() => Object.fromEntries((catalogue.data.value?.classes ?? []).map((c) => [c.code, c.name])))
const chosen = ref('')
const open = computed(() => chosen.value || (catalogue.data.value?.classes[0]?.code ?? ''))
const contents = computed(() => (catalogue.data.value?.contents ?? []).filter((c) => c.class === open.value && !c.retired))

const table = ref<HTMLElement>()
/** Another class would hide a field that cannot be read. */
function openClass(code: string) {
  if (checkFields(table.value)) chosen.value = code
}

const entryOf = (c: Content) => entries.value.find((e) => e.code === c.code)
function set(c: Content, change: Partial<Entry>) {
  entries.value = entryOf(c) ? entries.value.map((e) => (e.code === c.code ? { ...e, ...change } : e)) : [...entries.value, { code: c.code, state: 'planned', ...change }]
}
const toggle = (c: Content) => (entryOf(c) ? (entries.value = entries.value.filter((e) => e.code !== c.code)) : set(c, {}))

function wishOf(c: Content): string {
  const item = advice.data.value?.items.find((i) => i.code === c.code)
  return [item?.wish && `${item.wish.named} 户想要`, item?.cases && `${item.cases} 件投诉`].filter(Boolean).join('，')
}
const valueOf = (event: Event) => (event.target as HTMLInputElement).value
</script>

<template>
  <section class="card">
    <h2>改造内容 <small>已选 {{ entries.length }} 项</small></h2>
    <LoadState :data="catalogue.data.value" :failed="catalogue.failed.value" @again="catalogue.refresh">
      <ChoiceBar :model-value="open" :choices="classes" label="类别" @update:model-value="openClass" />
      <table ref="table" class="t tight">
        <thead><tr><th>内容</th><th>居民意见</th><th>安排</th><th class="n">数量</th><th class="n">概算（元）</th></tr></thead>
        <tbody>
          <tr v-for="c in contents" :key="c.code">
            <td class="name"><label><input type="checkbox" :checked="!!entryOf(c)" @change="toggle(c)" />{{ c.name }}</label></td><td class="soft">{{ wishOf(c) }}</td>
            <template v-if="entryOf(c)">
              <td><select class="in" :aria-label="c.name + '安排'" :value="entryOf(c)!.state" @change="set(c, { state: valueOf($event) as Entry['state'] })"><option v-for="(words, state) in STATES" :key="state" :value="state">{{ words }}</option></select></td>
              <td class="n">
                <HundredthsInput
                  :model-value="entryOf(c)!.quantity_hundredths || undefined"
                  class="short"
                  :unit="c.unit"
                  :aria-label="c.name + '的数量'"
                  @update:model-value="set(c, { quantity_hundredths: $event ?? 0 })"
                />
                {{ c.unit }}
              </td>
              <td class="n">
                <HundredthsInput
                  :model-value="entryOf(c)!.estimate_fen || undefined"
                  unit="元"
                  :aria-label="c.name + '的概算，元'"
                  @update:model-value="set(c, { estimate_fen: $event ?? 0 })"
                />
              </td>
            </template>
            <td v-else colspan="3" />
          </tr>
        </tbody>
      </table>
    </LoadState>
  </section>
</template>

<style scoped>
.t { margin-top: 10px; }
.name label { font-size: 14px; color: var(--ink); }
.name input { display: inline; width: auto; margin: 0 8px 0 0; }
td :deep(.in) { display: inline; width: 110px; margin: 0; padding: 2px 8px; text-align: right; }
.t td select.in { text-align: left; }
td :deep(.short) { width: 70px; }
td :deep(.problem) { width: 110px; margin-left: auto; }
</style>
