<script setup lang="ts">
import { computed } from 'vue'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import FileLinks from '../parts/FileLinks.vue'
import LoadState from '../parts/LoadState.vue'
import PageHead from '../parts/PageHead.vue'
import { CODES, fullDay, yuan } from '../words'
import { describeEstimate } from './estimate'
import SchemeActions from './SchemeActions.vue'
import SchemeHistory from './SchemeHistory.vue'
import { SOURCES, STATES, LOOKS } from './scheme'

const props = defineProps<{ id: string }>()
const scheme = useQuery(() => want(api.GET('/api/v1/staff/schemes/{id}', { params: { path: { id: props.id } } })))
const s = computed(() => scheme.data.value)
const words = computed(() => ([['改造范围', s.value?.coverage], ['重点', s.value?.focus], ['推进措施', s.value?.measures]] as const).filter(([, text]) => text))
</script>

<template>
  <LoadState :data="s" :failed="scheme.failed.value" thing="这个方案" @again="scheme.refresh">
    <template v-if="s">
      <PageHead :title="s.title" :estate-id="s.estate_id">
        <template #crumb><RouterLink to="/schemes">改造方案</RouterLink> / {{ s.scope.label }} · 第 {{ s.version }} 版{{ s.published_at ? `，${fullDay(s.published_at)}公布` : '，未公布' }}</template>
        <SchemeActions :scheme="s" @changed="scheme.refresh" />
      </PageHead>
      <p v-if="s.status === 'withdrawn'" class="told">这个方案已经撤回。</p>
      <p v-if="s.project_difference" class="told">{{ s.project_difference }}本页是表决时的数。</p>
      <p v-for="w in s.warnings" :key="w.code" class="told">{{ w.message }}</p>
      <div class="cols">
        <section class="card">
          <h2>改造内容 <small>概算 {{ describeEstimate(s.estimate_fen, s.contents) }}</small></h2>
          <p v-if="!s.contents.length" class="soft">尚未填写改造内容。</p>
          <table v-else class="t tight">
            <thead><tr><th>内容</th><th>类别</th><th class="n">数量</th><th class="n">概算（元）</th></tr></thead>
            <tbody>
              <tr v-for="line in s.contents" :key="line.code">
                <td>{{ line.name }} <span v-if="line.state !== 'planned'" class="tag none">{{ STATES[line.state] }}</span><small v-if="line.note" class="soft"> {{ line.note }}</small></td><td class="soft">{{ line.class_name }}</td>
                <td class="n">{{ line.quantity_hundredths ? `${line.quantity_hundredths / 100} ${line.unit}` : '' }}</td><td class="n">{{ line.estimate_fen ? yuan(line.estimate_fen) : '' }}</td>
              </tr>
            </tbody>
          </table>
        </section>
        <div class="stack">
          <section class="card">
            <h2>公示和表决 <small class="tag" :class="LOOKS[s.verdict]">{{ CODES.verdict[s.verdict] }}</small></h2>
            <p v-if="s.publicity?.ends_on"><RouterLink :to="'/notices/' + s.publicity.notice_id">公示期到{{ fullDay(s.publicity.ends_on) }}</RouterLink></p>
            <p v-if="s.motion_id"><RouterLink :to="'/motions/' + s.motion_id">查看本次表决</RouterLink></p>
            <p v-else class="soft">公示以后，请业主表决。</p>
          </section>
          <section class="card">
            <h2>计划资金来源 <small v-if="s.gap_fen" class="late">还差 {{ yuan(s.gap_fen) }} 元</small></h2>
            <table class="t tight">
              <tbody>
                <tr v-for="(f, i) in s.funds" :key="i"><td>{{ SOURCES[f.source] }} <small class="soft">{{ f.ground && CODES.fiscal_ground[f.ground] }}</small></td><td class="n">{{ yuan(f.amount_fen) }}</td></tr>
                <tr class="sum"><td>合计</td><td class="n">{{ yuan(s.funds_fen) }}</td></tr>
              </tbody>
            </table>
            <p v-if="s.residents_part">居民出资：<b>{{ s.residents_part.words }}</b></p>
          </section>
          <section v-if="words.length || s.starts_on || s.drawings.length" class="card">
            <h2>实施安排</h2>
            <p v-for="[label, text] in words" :key="label"><span class="soft">{{ label }}</span>　{{ text }}</p>
            <p v-if="s.starts_on"><span class="soft">工期</span>　{{ fullDay(s.starts_on) }}{{ s.ends_on ? '至' + fullDay(s.ends_on) : '起' }}</p>
            <p v-for="d in s.drawings" :key="d.file_id"><FileLinks :paths="[`/api/v1/staff/schemes/${id}/files/${d.file_id}`]" :words="d.title" /></p>
          </section>
        </div>
      </div>
      <SchemeHistory :id="id" />
    </template>
  </LoadState>
</template>

<style scoped>
.cols { grid-template-columns: minmax(0, 1.7fr) minmax(0, 1fr); }
</style>
