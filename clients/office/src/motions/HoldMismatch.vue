<script setup lang="ts">
import { computed, ref } from 'vue'
import { api, want } from '../api/client'
import DeedDialog from '../parts/DeedDialog.vue'
import { hasPassed, type HoldReport, type Motion } from './hold'

// What fails authentication, and voiding it. Nothing is shown where everything is authentic.
const props = defineProps<{ motion: Motion; report: HoldReport }>()
const emit = defineEmits<{ changed: [] }>()
const asking = ref(false)
const voters = computed(() => props.report.voters ?? [])

async function voidBallots(reason: string) {
  const body = { reason, voter_ids: voters.value.map((voter) => voter.voter_id) }
  await want(api.POST('/api/v1/staff/motions/{id}/void-ballots', { params: { path: { id: props.motion.id } }, body }))
  emit('changed')
}
</script>

<template>
  <section v-if="report.motion_altered" class="card">
    <h2>表决事项或名册未通过校验</h2>
    <p class="late">表决内容、时间、办理记录或名册在数据库中被改动过，不能继续、延长或出结果。</p>
    <p class="hint">请系统管理员查明原因并恢复原状；无法恢复的，请取消本次表决，重新发起。</p>
  </section>
  <section v-else-if="voters.length" class="card">
    <h2>{{ voters.length }} 户的票未通过校验</h2>
    <p class="late">这些票不是本系统写入的，或者被改动过，作废之前不能出结果。</p>
    <ul class="homes">
      <li v-for="voter in voters" :key="voter.voter_id">{{ voter.homes?.join('、') || '不在名册上的记录' }}</li>
    </ul>
    <p class="hint">
      作废后系统通知业主；{{ hasPassed(motion.closes_at) ? '投票已经截止，延长表决后' : '截止前' }}业主可以重新投票。
    </p>
    <p v-if="motion.allowed.includes('void_ballots')" class="ends">
      <button class="bad" @click="asking = true">作废这些票</button>
    </p>
  </section>
  <DeedDialog
    v-if="asking"
    :title="`作废 ${voters.length} 户的票？`"
    deed="作废"
    stay="暂不作废"
    reason="作废理由（向业主公布，载入结果公告）"
    :run="voidBallots"
    @close="asking = false"
  >
    <p>作废后不能恢复。业主未重新投票且足以改变结论的，结果为待定。</p>
  </DeedDialog>
</template>

<style scoped>
.homes {
  display: flex;
  flex-wrap: wrap;
  gap: 4px 24px;
  max-height: 160px;
  margin-top: 8px;
  padding: 0;
  overflow-y: auto;
  list-style: none;
}
.ends {
  justify-content: flex-end;
}
</style>
