<script setup lang="ts">
import { computed } from 'vue'
import type { Schema } from '../api/client'
import { session } from '../api/session'
import ConsentMeter from '../parts/ConsentMeter.vue'
import { reword } from '../polls/poll'
import { linkToUnserved } from '../service/service'
import MotionDoors from './MotionDoors.vue'
import MotionTurnout from './MotionTurnout.vue'
import type { Tally } from './tally'
import { ratioWords } from './ratios'

const props = defineProps<{ motion: Schema['StaffMotionBody']; tally: Tally }>()
defineEmits<{ changed: [] }>()
const headsOnly = props.motion.kind === 'willingness'
const hasChecklist = session.member!.rights.includes('motions.conduct')
const readsVoters = session.member!.rights.includes('voters.read')

const waiting = computed(() => {
  const of = props.motion.waiting
  const here = '/motions/' + props.motion.id
  const bindings = { count: of?.bindings, words: '位居民待核对身份，核对后才能投票', link: '/bindings?estate=' + props.motion.estate_id, act: '去核对' }
  if (hasChecklist) return bindings.count ? [bindings] : []
  return [
    { count: of?.unserved, words: '户的表决票未送达，也未公告', link: linkToUnserved(props.motion.id), act: '查看名单' },
    bindings,
    { count: of?.papers, words: '张纸质票待第二人核对', link: here + '/checks', act: '去核对' },
    { count: of?.conflicts, words: '张纸质票与手机票不一致，待业主确认', link: here + '/conflicts', act: '查看' },
    { count: of?.disputes, words: '户共有人意见不一', link: here + '/conflicts', act: '查看' },
  ].filter((row) => row.count)
})
const showsWaiting = computed(() => readsVoters && (!hasChecklist || waiting.value.length > 0))
</script>

<template>
  <section v-if="!motion.hold || waiting.length" class="two" :class="{ held: motion.hold, single: !showsWaiting }">
    <div v-if="!motion.hold" class="card">
      <h2>参与情况 <small>{{ headsOnly ? '须达到' + ratioWords(tally.rule.quorum) : '人数和面积均须达到三分之二' }}</small></h2>
      <ConsentMeter :part="tally.participating" :whole="tally.roll" :ratio="tally.rule.quorum" :threshold="tally.quorum_threshold" :heads-only="headsOnly" />
      <p class="hint">{{ motion.live_tally === 'full' ? '投票期间公布全部票数。' : '封存前仅显示参与情况，不显示各项票数。' }}</p>
    </div>
    <div v-if="showsWaiting" class="card">
      <h2>待处理</h2>
      <ul v-if="waiting.length" class="queue">
        <li v-for="row in waiting" :key="row.words">
          <b>{{ row.count }}</b> <span>{{ reword(motion, row.words) }}</span> <RouterLink :to="row.link">{{ row.act }}</RouterLink>
        </li>
      </ul>
      <p v-else class="hint">本次表决没有其他待处理事项。</p>
    </div>
  </section>
  <MotionTurnout :tally="tally" :closes-at="motion.closes_at" />
  <slot />
  <MotionDoors v-if="readsVoters" :motion="motion" @changed="$emit('changed')" />
</template>

<style scoped>
.held { grid-template-columns: 1fr; margin-top: 16px; }
.single { grid-template-columns: 1fr; }
</style>
