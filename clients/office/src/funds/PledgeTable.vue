<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '../api/action'
import { api, want } from '../api/client'
import ActionNote from '../parts/ActionNote.vue'
import { CODES, fullDay, yuan } from '../words'
import { formatPledged, formatReceived, nameStatus } from './offers'
import { listBeside } from './takings'
import { describePayer } from './payers'
import { PLEDGE_WORDS, whoPledged, type Pledge, type Purpose } from './purpose'
import PledgeDeeds from './PledgeDeeds.vue'
import PledgeGround from './PledgeGround.vue'

const props = defineProps<{ of: Purpose['type']; pledges: Pledge[] }>()
const word = PLEDGE_WORDS[props.of]
const emit = defineEmits<{ changed: []; enter: [pledge: Pledge, kind: 'receipts' | 'refunds'] }>()
const OVER = ['refunded', 'withdrawn', 'lapsed']
const isPaidByDoor = (p: Pledge): boolean => p.purpose.type === 'lift' && !!p.contributor.property_id

function describeStanding(p: Pledge): string {
  if (p.not_asked_because && p.to_come_fen) return CODES.not_asked[p.not_asked_because] + '，暂不催缴'
  const claim = p.refund_claim_fen ?? 0
  if (p.settlement?.outdated) return '待重新结算' + (claim ? `，预计应退 ${yuan(claim)} 元` : '')
  return claim > p.refund_due_fen ? `应退 ${yuan(claim)} 元，账上的钱不够` : ''
}

const confirm = useAction(async (id: string) => {
  await want(api.POST('/api/v1/staff/pledges/{id}/confirm', { params: { path: { id } }, body: {} }))
  emit('changed')
})
const grounded = ref<Pledge>()
</script>

<template>
  <section class="card">
    <h2>{{ word }}清单 <small>{{ pledges.length }} 笔</small></h2>
    <p v-if="!pledges.length" class="soft">暂无{{ word }}。{{ of === 'lift' ? '住户答应出钱或签了协议' : '居民自愿出资出力' }}后，自动列在这里；其他出资请点“登记{{ word }}”。</p>
    <table v-else class="t tight">
      <thead><tr><th>出资人</th><th>出资方式</th><th>状态</th><th class="n">{{ of === 'lift' ? '答应出' : word }}（元）</th><th class="n">到账（元）</th><td /></tr></thead>
      <tbody>
        <tr v-for="p in pledges" :key="p.id">
          <td>{{ whoPledged(p) }}<div v-if="p.payer" class="soft">{{ describePayer(p.payer) }}</div></td><td>{{ p.sources.map((s) => (s.source === 'in_kind' && p.offer ? CODES.offer[p.offer] : CODES.source[s.source])).join('、') }}<template v-if="p.contributor.type === 'treasury'">，{{ p.ground ? CODES.fiscal_ground[p.ground] : '未填写依据' }}</template><div v-if="p.note" class="soft note-words">{{ p.note }}</div></td><td><span class="tag" :class="p.status === 'received' ? 'done' : 'none'">{{ nameStatus(p) }}</span> <span v-if="p.said_paid_on" class="tag wait">{{ fullDay(p.said_paid_on) }}说已交</span><div class="soft">{{ describeStanding(p) }}</div></td><td class="n">{{ formatPledged(p) }}</td><td class="n">{{ formatReceived(p) }}<div v-for="words in listBeside(p)" :key="words" class="soft">{{ words }}</div></td>
          <td class="n row-actions">
            <button v-if="p.contributor.type === 'treasury' && !OVER.includes(p.status)" class="link" @click="grounded = p">出资依据</button>
            <button v-if="p.status === 'pledged'" class="link" :disabled="confirm.busy.value" @click="confirm.run(p.id)">本人已确认</button>
            <button v-if="p.to_come_fen && !isPaidByDoor(p)" class="link" @click="emit('enter', p, 'receipts')">登记到账</button>
            <span v-if="p.leaving_fen" class="tag wait">退还 {{ yuan(p.leaving_fen) }} 元待复核</span>
            <span v-if="p.reversing_fen" class="tag wait">冲销 {{ yuan(p.reversing_fen) }} 元待复核</span>
            <button v-if="p.refund_due_fen" class="link late" @click="emit('enter', p, 'refunds')">退还 {{ yuan(p.refund_due_fen) }} 元</button>
            <PledgeDeeds :pledge="p" @changed="emit('changed')" />
          </td>
        </tr>
      </tbody>
    </table>
    <p v-if="pledges.length && of === 'estate'" class="soft">到账和退还在每一笔的右侧登记；不在清单里的，先“登记认缴”。</p>
    <PledgeGround v-if="grounded" :id="grounded.id" @close="grounded = undefined" @stored="emit('changed')" />
    <ActionNote :refused="confirm.refused.value" />
  </section>
</template>

<style scoped>
.note-words { max-width: 22em; overflow-wrap: anywhere; }
</style>
