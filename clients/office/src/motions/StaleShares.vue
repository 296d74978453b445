<script setup lang="ts">
// Asks whether a lift plan is voted on although the registry has corrected what its shares rest on.
import { computed } from 'vue'
import { useRouter } from 'vue-router'
import ModalDialog from '../parts/ModalDialog.vue'
import type { StaleShares } from './draft'

const props = defineProps<{ stale: StaleShares }>()
defineEmits<{ keep: []; close: [] }>()
const router = useRouter()

// A plan that has been revised since needs a new vote, which its page drafts.
const first = computed(() => props.stale.plans[0]!)
const revision = computed((): string => {
  const { outdated, unit_id: unit, plan_id: plan } = first.value
  return outdated ? `/lifts/${unit}?plan=${plan}` : '/lifts/plans/' + plan
})
</script>

<template>
  <ModalDialog title="名册有更正，按哪个数表决？" @close="$emit('close')">
    <section v-for="plan in stale.plans" :key="plan.plan_id" class="told">
      <p>“{{ plan.title }}”（第 {{ plan.version }} 版）编制以后：</p>
      <p v-for="home in plan.homes" :key="home.property_id">
        <b>{{ home.label }}</b> {{ home.message }}。
      </p>
    </section>
    <p v-if="first.outdated">方案已经修改或撤回，这份草稿写的还是原来那一版。请到方案页面重新发起表决。</p>
    <p v-else>修改方案并保存，就按现在的名册重算各户的出资，再到方案页面重新发起表决。仍按原方案的，记入操作记录。</p>
    <p class="ends">
      <button @click="$emit('keep')">仍按原方案</button>
      <button class="go" @click="router.push(revision)">{{ first.outdated ? '打开方案' : '修改方案' }}</button>
    </p>
  </ModalDialog>
</template>

<style scoped>
.told {
  margin-bottom: 12px;
}
</style>
