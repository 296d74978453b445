<script setup lang="ts">
import { computed, watch } from 'vue'
import { useRoute } from 'vue-router'
import { writeCount } from '../api/client'
import { useQuery } from '../api/query'
import { fullDay } from '../words'
import { beginErrand, errand, loadNextStep, type NextStep, type StepKey } from './errand'

// Leads on from a step that was done on another page. After each write it asks for the next step again, so no form
// needs to know of it.
const route = useRoute()
const latest = useQuery(async () => {
  const asked = errand.value
  if (!asked || route.path === asked.owner.home) return undefined
  void writeCount.value
  return { asked, next: await loadNextStep(asked.owner) }
})

const keyOf = (step: StepKey | null): string => [step?.code, step?.target_id, step?.link].join(' ')
const canDo = (step: NextStep | null): step is NextStep => !!step && step.allowed && !step.waiting

const offer = computed(() => {
  const { asked, next = null } = latest.data.value ?? {}
  if (!asked || asked !== errand.value || keyOf(next) === keyOf(asked.step)) return undefined
  const isOfVote = !!next?.link.startsWith('/motions/')
  const page = isOfVote ? next!.link.split('?')[0] : next?.link // a vote's page opens its step by itself
  const hasWayBack = isOfVote && asked.owner.of === 'estates' // in its heading
  const isDoneHere = page === route.path && (hasWayBack || canDo(next)) // also a draft that has just saved itself
  const isInForm = /\/(new|draft)$/.test(route.path)
  return isDoneHere || isInForm || route.path === asked.owner.home ? undefined : { owner: asked.owner, next }
})

// The errand ends on its owner's page, and on a page of the menu.
watch(
  () => route.path,
  (path) => {
    if (path === '/') return // the router has not read the address yet
    const isHome = path === errand.value?.owner.home && !route.query.do // a form there may lead to another page
    if (isHome || path.lastIndexOf('/') === 0) errand.value = null
  },
  { immediate: true },
)
</script>

<template>
  <aside v-if="offer" class="told ok errand" :class="{ leads: canDo(offer.next) }" aria-label="继续办理">
    <p aria-live="polite">
      <template v-if="offer.next">
        {{ offer.owner.name }}的下一步：<b>{{ offer.next.title }}</b>
        <template v-if="offer.next.waiting && offer.next.due_on">，等到{{ fullDay(offer.next.due_on) }}</template>
      </template>
      <template v-else>{{ offer.owner.name }}没有待办的步骤了。</template>
    </p>
    <RouterLink class="button" :class="{ go: !canDo(offer.next) }" :to="offer.owner.home">
      回到{{ offer.owner.name }}
    </RouterLink>
    <RouterLink
      v-if="canDo(offer.next)"
      class="button go"
      :to="offer.next.link"
      @click="beginErrand(offer.owner, offer.next)"
    >
      {{ offer.next.button }}
    </RouterLink>
  </aside>
</template>

<style scoped>
.errand {
  position: sticky;
  top: 0;
  z-index: 10;
  display: flex;
  align-items: center;
  gap: 8px;
  margin-bottom: 14px;
}
.errand p {
  flex: 1;
}
@media print {
  .errand {
    display: none;
  }
}
</style>
