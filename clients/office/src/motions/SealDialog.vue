<script setup lang="ts">
import { computed, ref } from 'vue'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import { Refusal } from '../api/refusal'
import DeedDialog from '../parts/DeedDialog.vue'
import LoadState from '../parts/LoadState.vue'
import OwnTotals from '../polls/OwnTotals.vue'
import { isPoll, nounOf } from '../polls/poll'
import { linkToUnserved } from '../service/service'

// Names what is still open, and whether it could turn the result.
const props = defineProps<{ motion: Schema['StaffMotionBody']; reason?: string }>()
const emit = defineEmits<{ close: []; sealed: []; refused: [] }>()
const params = { path: { id: props.motion.id } }
const open = useQuery(() => want(api.GET('/api/v1/staff/motions/{id}/seal-preflight', { params })))
const words = isPoll(props.motion)
  ? { title: '现在出结果？', deed: '出结果', verb: '出结果', stay: '返回' }
  : { title: '封存这次表决的结果？', deed: '封存结果', verb: '封存', stay: '暂不封存' }
const FEW = 6
const unfolded = ref('') // the code of the warning that shows all its homes
const isFolded = (w: Schema['StaffSealPreflightBody']['warnings'][number]): boolean => w.homes.length > FEW && unfolded.value !== w.code
const DOUBTS = ['denial_open', 'doubt_open', 'candidate_in_doubt']
const isDenied = computed(() => props.motion.kind !== 'willingness' && open.data.value?.warnings.some((w) => w.code === 'denial_open'))
const hasWaitingAnswers = computed(() => open.data.value?.warnings.some((w) => w.code === 'answers_waiting'))
const isBlocked = computed(() => isDenied.value || hasWaitingAnswers.value)

async function seal(reason: string) {
  if (isPoll(props.motion)) {
    await open.refresh() // an open poll may have got an answer meanwhile
    if (open.failed.value) throw open.failed.value
    if (hasWaitingAnswers.value) throw new Refusal(409, '', '没有出结果：请先核对手机作答。')
  }
  try {
    await want(api.POST('/api/v1/staff/motions/{id}/close', { params, body: { reason: props.reason ?? reason } }))
  } catch (error) {
    emit('refused') // the vote may be on hold now
    throw error
  }
  emit('sealed')
}
</script>

<template>
  <DeedDialog :title="isBlocked ? '现在还不能' + words.verb : words.title" :blocked="isBlocked" :deed="words.deed" :stay="words.stay" :reason="!reason && motion.status === 'open' ? `提前${words.verb}原因（载入结果公告）` : undefined" :run="seal" @close="$emit('close')">
    <p v-if="!isBlocked">{{ motion.title }}。{{ motion.status === 'open' ? '投票立即结束。' : '' }}{{ isPoll(motion) ? '出结果后' : '封存后结果' }}不能更改。</p>
    <LoadState :data="open.data.value" :failed="open.failed.value" @again="open.refresh">
      <OwnTotals class="totals" :totals="open.data.value?.own_papers" />
      <p v-for="w in open.data.value?.warnings" :key="w.message" class="told">{{ w.message }}<br /><small>{{ (unfolded === w.code ? w.homes : w.homes.slice(0, FEW)).join('、') }}{{ isFolded(w) ? `等 ${w.homes.length} ${isPoll(motion) ? '户' : '套'}` : '' }}</small>
        <RouterLink v-if="w.code === 'unserved'" :to="linkToUnserved(motion.id)" @click="$emit('close')">查看名单</RouterLink>
        <RouterLink v-else-if="w.code === 'answers_waiting'" :to="'/waiting-answers?motion=' + motion.id">去核对</RouterLink>
        <RouterLink v-else-if="DOUBTS.includes(w.code)" to="/doubts" @click="$emit('close')">去核实</RouterLink>
        <button v-else-if="isFolded(w)" type="button" class="link" @click="unfolded = w.code">显示全部</button>
      </p>
    </LoadState>
    <p v-if="open.data.value?.would_decide" class="late">这些票可能改变{{ nounOf(motion) }}结果，请处理后再{{ words.verb }}。</p>
  </DeedDialog>
</template>

<style scoped>
.told, .totals { margin-top: 8px; }
.told a, .told .link { margin-left: 8px; text-decoration: underline; }
</style>
