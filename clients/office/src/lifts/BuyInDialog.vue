<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../api/action'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import ActionNote from '../parts/ActionNote.vue'
import HundredthsInput from '../parts/HundredthsInput.vue'
import ModalDialog from '../parts/ModalDialog.vue'
import { yuan } from '../words'
import type { Share } from './terms'

// Quotes what homes that join later pay and the others get back, and proposes that revision.
const props = defineProps<{ planId: string; outside: Share[] }>()
const emit = defineEmits<{ close: []; proposed: [] }>()
const path = { id: props.planId }
const joining = ref<string[]>([])
const basis = ref<'plan' | 'consent' | 'judgment'>('plan')
const price = ref<number>()
const judgment = ref('')
const asked = computed(() => ({
  property_ids: joining.value,
  price_fen: basis.value === 'plan' ? undefined : price.value,
}))
const isComplete = computed(() => joining.value.length > 0 && (basis.value === 'plan' || !!price.value))
const moves = useQuery(async () => {
  if (!isComplete.value) return []
  const params = { path, query: asked.value }
  const querySerializer = { array: { style: 'form', explode: false } } as const
  return (await want(api.GET('/api/v1/staff/lift-plans/{id}/buy-in', { params, querySerializer }))).items
})
const rows = computed(() =>
  (moves.failed.value ? [] : (moves.data.value ?? [])).filter(
    (m) => m.pays_fen || m.back_fen || joining.value.includes(m.property_id),
  ),
)
const propose = useAction(async () => {
  const body = { ...asked.value, judgment: basis.value === 'judgment' ? judgment.value : undefined }
  await want(api.POST('/api/v1/staff/lift-plans/{id}/buy-in', { params: { path }, body }))
  emit('proposed')
  emit('close')
})
</script>

<template>
  <ModalDialog title="住户后加入" @close="$emit('close')">
    <form class="form" @submit.prevent="propose.run()">
      <p class="w ticks">
        <label v-for="home in outside" :key="home.property_id">
          <input v-model="joining" type="checkbox" :value="home.property_id" /> {{ home.label }}
        </label>
      </p>
      <label>
        补缴依据
        <select v-model="basis" class="in">
          <option value="plan">按协议计算</option>
          <option value="consent">各户另行商定</option>
          <option value="judgment">法院判决</option>
        </select>
      </label>
      <label v-if="basis !== 'plan'"
        >每户补缴（元，不含垫付的补贴）<HundredthsInput v-model="price" unit="元" required
      /></label>
      <label v-if="basis === 'judgment'" class="w">
        法院和案号（印在协议上，不写姓名）<input v-model.trim="judgment" class="in" maxlength="100" required />
      </label>
      <table v-if="rows.length" class="w t tight">
        <thead>
          <tr>
            <th>房屋</th>
            <th class="n">补缴（元）</th>
            <th class="n">返还（元）</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="move in rows" :key="move.property_id">
            <td>{{ move.label }}</td>
            <td class="n">{{ move.back_fen ? '' : yuan(move.pays_fen) }}</td>
            <td class="n">{{ move.back_fen ? yuan(move.back_fen) : '' }}</td>
          </tr>
        </tbody>
      </table>
      <p class="w hint">
        {{ basis === 'plan' ? '已经结算的，按结算金额计算。' : '方案将改为按约定金额分摊。' }}表决和公示继续有效，{{
          basis === 'consent' ? '全体出资户须签字同意' : '已签字的住户不用再签'
        }}。签齐以前，原协议照旧。
      </p>
      <ActionNote class="w" :refused="moves.failed.value ?? propose.refused.value" />
      <p class="w ends">
        <button type="button" @click="$emit('close')">关闭</button>
        <button class="go" :disabled="!isComplete || !rows.length || propose.busy.value">提交</button>
      </p>
    </form>
  </ModalDialog>
</template>
