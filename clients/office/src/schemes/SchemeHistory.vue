<script setup lang="ts">
import { ref } from 'vue'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import { CODES, day } from '../words'
import { describeEstimate } from './estimate'
import VersionDiff from './VersionDiff.vue'

// The versions of a scheme, and what residents suggested for it.
const props = defineProps<{ id: string }>()
const params = { path: { id: props.id } }
const compared = ref<number>()
const versions = useQuery(() => want(api.GET('/api/v1/staff/schemes/{id}/versions', { params })))
const suggestions = useQuery(() => want(api.GET('/api/v1/staff/schemes/{id}/suggestions', { params })))
</script>

<template>
  <section v-if="suggestions.data.value?.total" class="card">
    <h2>居民的建议 <small>{{ suggestions.data.value.total }} 条</small></h2>
    <table class="t tight">
      <tbody>
        <tr v-for="s in suggestions.data.value.items" :key="s.id">
          <td>{{ day(s.at) }}</td><td class="text">{{ s.text }}<br v-if="s.answer" /><span class="soft">{{ s.answer }}</span></td>
          <td class="n"><RouterLink v-if="s.status === 'open'" :to="'/notices/' + s.notice_id">去答复</RouterLink><template v-else>{{ CODES.suggestion_status[s.status] }}{{ s.adopted_in_version ? `，写进第 ${s.adopted_in_version} 版` : '' }}</template></td>
        </tr>
      </tbody>
    </table>
  </section>
  <section v-if="(versions.data.value?.total ?? 0) > 1" class="card">
    <h2>版本记录</h2>
    <table class="t tight">
      <tbody>
        <tr v-for="v in versions.data.value!.items" :key="v.version"><td>第 {{ v.version }} 版</td><td>{{ v.published_at ? day(v.published_at) : '未公布' }}</td><td class="text">{{ v.reason }}</td><td class="n">概算 {{ describeEstimate(v.estimate_fen) }}</td><td class="n"><button v-if="v.version > 1" class="link" :aria-label="`第 ${v.version} 版与上一版对比`" @click="compared = v.version">与上一版对比</button></td></tr>
      </tbody>
    </table>
    <VersionDiff v-if="compared" :id="id" :version="compared" @close="compared = undefined" />
  </section>
</template>

<style scoped>
.text { width: 99%; overflow-wrap: anywhere; }
</style>
