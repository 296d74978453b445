<script setup lang="ts">
import { computed, ref } from 'vue'
import { api, want } from '../api/client'
import { asRefusal } from '../api/refusal'
import EntryWarnings from '../doubts/EntryWarnings.vue'
import { endingsVersion } from '../endings/endings'
import LedgerDeeds from '../funds/LedgerDeeds.vue'
import OutsideButton from '../outside/OutsideButton.vue'
import DeedButton from '../parts/DeedButton.vue'
import MenuButton from '../parts/MenuButton.vue'
import { newLiftOwner, useAskForm } from '../way/errand'
import BuyInDialog from './BuyInDialog.vue'
import HearingForm from './HearingForm.vue'
import LiftVote from './LiftVote.vue'
import SignatureForm from './SignatureForm.vue'
import type { Page } from './terms'

// 更多 in the head of a variant's page, with its forms. `requested`: a withdrawal waits for its second person.
const props = defineProps<{ page: Page }>()
const emit = defineEmits<{ changed: []; requested: [] }>()
const { id = '', unit, unit_id: unitId } = props.page.plan
const form = ref<'sign' | 'hear' | 'vote' | 'join'>()
const ask = useAskForm()
const close = () => (form.value = undefined)
const state = computed(() => props.page.agreement)
const outside = computed(() => state.value.homes.filter((home) => !home.joins))
const maySign = computed(() => props.page.plan.allowed.includes('enter_signature'))
const mayLinkVote = computed(() => {
  if (state.value.verdict === 'undetermined') return props.page.plan.allowed.includes('tie_motion')
  return !props.page.vote_statuses[id] || ['not_passed', 'annulled', 'replaced'].includes(state.value.verdict)
})
defineExpose({ maySign, sign: () => (form.value = 'sign') })

const warnings = ref<string[]>([])
function showEntered(found: string[]): void {
  warnings.value = found
  if (found.length) endingsVersion.value++
  emit('changed')
}
async function withdraw(reason: string): Promise<void> {
  try {
    await want(api.POST('/api/v1/staff/lift-plans/{id}/withdraw', { params: { path: { id } }, body: { reason } }))
  } catch (error) {
    if (asRefusal(error).code !== 'second_person_needed') throw error
    emit('requested')
  }
  emit('changed')
}
</script>

<template>
  <MenuButton words="更多">
    <button @click="ask('collect_payments')">登记交款</button>
    <button @click="ask('new_pledge')">登记出资</button>
    <LedgerDeeds :purpose="{ type: 'lift', id }" :name="unit + '加装电梯'" :audience="{ type: 'unit', id: unitId }" />
    <hr />
    <RouterLink class="button" :to="'/lifts/new?unit=' + unitId">新增方案</RouterLink>
    <template v-if="page.plan.status === 'open'">
      <RouterLink class="button" :to="'/lifts/plans/' + id">修改方案</RouterLink>
      <button v-if="mayLinkVote" @click="form = 'vote'">关联表决</button>
      <button v-if="maySign" @click="form = 'sign'">登记签字</button>
      <button @click="form = 'hear'">登记意见</button>
      <RouterLink class="button" :to="'/notices/new?lift=' + id">起草方案公示</RouterLink>
      <OutsideButton :owner="newLiftOwner(id, unitId, unit + '电梯')" words="线下登记" @done="emit('changed')" />
      <button v-if="outside.length && !state.other_in_force" @click="form = 'join'">住户后加入</button>
      <DeedButton words="撤回" title="撤回这个方案？" reason="撤回的原因，各户会看到" :run="withdraw">
        {{ unit }}，{{ page.plan.title }}。签过的字不再有效。已经收了钱的，另一位同事确认后才撤回。
      </DeedButton>
    </template>
  </MenuButton>
  <SignatureForm v-if="form === 'sign'" :plan-id="id" :state="state" @close="close" @stored="showEntered" />
  <HearingForm v-if="form === 'hear'" :id="id" :homes="state.homes" @close="close" @stored="emit('changed')" />
  <LiftVote v-if="form === 'vote'" :plan="page.plan" @close="close" @named="emit('changed')" />
  <BuyInDialog v-if="form === 'join'" :plan-id="id" :outside="outside" @close="close" @proposed="emit('changed')" />
  <EntryWarnings v-model="warnings" />
</template>

<style scoped>
hr {
  margin: 4px 0;
  border: 0;
  border-top: 1px solid var(--line);
}
</style>
