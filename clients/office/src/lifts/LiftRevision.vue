<script setup lang="ts">
import { useAction } from '../api/action'
import { api, want, type Schema } from '../api/client'
import ActionNote from '../parts/ActionNote.vue'
import FileLinks from '../parts/FileLinks.vue'
import { dayAndTime, yuan } from '../words'
import { listChanges } from './changes'
import JoiningChanges from './JoiningChanges.vue'
import { listDrawingPaths } from './terms'

// A change that somebody proposed to a variant already signed, voted on or paid
// for: another person makes it the next version, or drops it.
const props = defineProps<{ plan: Schema['StaffOfficeLiftBody'] }>()
const emit = defineEmits<{ decided: [] }>()
const params = { path: { id: props.plan.id! } }
const decide = useAction(async (accept: boolean) => {
  if (accept) await want(api.POST('/api/v1/staff/lift-plans/{id}/revision/confirm', { params, body: { proposed_at: props.plan.revision!.proposed_at } }))
  else await want(api.DELETE('/api/v1/staff/lift-plans/{id}/revision', { params }))
  emit('decided')
})
const touched = (r: Schema['LiftRevisionBody']) =>
  [r.touches_signatures && `${r.touches_signatures} 户要重新签字`, r.touches_received_fen && `已有出资 ${yuan(r.touches_received_fen)} 元`, r.touches_motion_id && '表决不再适用于新的一版'].filter(Boolean).join('，')
function effect(r: Schema['LiftRevisionBody']) {
  if (r.outdated) return '提出以后情况有变化，已不能按后加入办理，请放弃这项修改'
  if (!r.joining) return touched(r)
  if (r.joining.needs_consent) return '表决和公示继续有效。补缴金额不是按协议算出的，全体出资户须签字同意；签齐以前，已成立的协议照旧'
  return '表决和公示继续有效，' + (touched(r) || '原出资户已签的字不用再签')
}
</script>

<template>
  <section v-if="plan.revision" class="card">
    <h2>方案修改待复核 <small>{{ plan.title }}，{{ dayAndTime(plan.revision.proposed_at) }}</small></h2>
    <table class="t tight">
      <thead><tr><td /><th>现在</th><th>改成</th></tr></thead>
      <tbody>
        <tr v-for="c in listChanges(plan, plan.revision, plan.shares)" :key="c.name"><td>{{ c.name }}</td><td>{{ c.before || '无' }}</td><td>{{ c.after || '无' }}</td></tr>
        <tr v-if="plan.drawing_ids?.join() !== plan.revision.drawing_ids?.join()">
          <td>图纸</td>
          <td v-for="(ids, i) in [plan.drawing_ids, plan.revision.drawing_ids]" :key="i">
            <FileLinks :paths="listDrawingPaths(plan, ids)" words="查看图纸" />{{ ids ? '' : '无' }}
          </td>
        </tr>
        <JoiningChanges v-if="plan.revision.joining" :shares="plan.shares" :joining="plan.revision.joining" />
        <tr><td>原因</td><td /><td>{{ plan.revision.reason }}</td></tr>
      </tbody>
    </table>
    <p v-if="effect(plan.revision)" class="told">{{ effect(plan.revision) }}。</p>
    <p v-if="plan.revision.touches_received_fen && plan.revision.touches_signatures" class="hint">只是实际造价或补贴有出入的，请放弃修改，改用“办理结算”多退少补，表决和签字继续有效。</p>
    <ActionNote :refused="decide.refused.value" />
    <p class="ends"><button :disabled="decide.busy.value" @click="decide.run(false)">放弃修改</button><button v-if="!plan.revision.outdated && plan.allowed.includes('confirm_revision')" class="go" :disabled="decide.busy.value" @click="decide.run(true)">复核通过</button></p>
  </section>
</template>
