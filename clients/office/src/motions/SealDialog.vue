<script setup lang="ts">
import { computed } from 'vue'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import DeedDialog from '../parts/DeedDialog.vue'
import LoadState from '../parts/LoadState.vue'
import OwnTotals from '../steps/OwnTotals.vue'
import { isPoll, type Motion } from '../polls/poll'
import HomeNames from '../seal/HomeNames.vue'
import { findRemedy, needsColleague } from '../seal/matters'
import NoneCameButton from '../seal/NoneCameButton.vue'
import PaperStatements from '../seal/PaperStatements.vue'
import SealTurnout from '../seal/SealTurnout.vue'
import WriteOffButton from '../seal/WriteOffButton.vue'
import { linkToUnserved } from '../service/service'
import { describeMissedQuorum, loadCounted } from './tally'

// Shows the turnout and the warnings before the seal. While a matter is open it names that, and does not seal.
const props = defineProps<{ motion: Motion; reason?: string }>()
const emit = defineEmits<{ close: []; sealed: []; changed: [] }>()
const params = { path: { id: props.motion.id } }
const unit = isPoll(props.motion) ? '户' : '套'
const ON_RESULT = ['papers_without_scan', 'owners_not_told'] // the last step has one line on these
const DOUBTS = ['denial_open', 'doubt_open', 'candidate_in_doubt']

const { data, failed, refresh } = useQuery(async () => {
  const [counted, preflight] = await Promise.all([
    loadCounted(params.path.id),
    want(api.GET('/api/v1/staff/motions/{id}/seal-preflight', { params })),
  ])
  return { ...counted, ...preflight }
})
const isWaiting = computed(() => !!data.value?.open_matters.length)
const warnings = computed(() => data.value?.warnings.filter((warning) => !ON_RESULT.includes(warning.code)))
const isEarly = computed(() => props.motion.status === 'open')
const missedQuorum = computed(() => data.value && describeMissedQuorum(data.value.tally))

async function reload(): Promise<void> {
  emit('changed')
  await refresh()
}

async function seal(reason: string): Promise<void> {
  try {
    await want(api.POST('/api/v1/staff/motions/{id}/close', { params, body: { reason: props.reason ?? reason } }))
  } catch (error) {
    await reload() // a matter may have opened, or the vote be on hold now
    throw error
  }
  emit('sealed')
}
</script>

<template>
  <DeedDialog
    :title="isWaiting ? '现在还不能出结果' : '现在出结果？'"
    :blocked="!data || isWaiting"
    deed="出结果"
    stay="返回"
    :reason="!reason && isEarly ? '提前出结果原因（载入结果公告）' : undefined"
    :run="seal"
    @close="$emit('close')"
  >
    <LoadState :data="data" :failed="failed" @again="refresh">
      <div v-if="data" class="findings">
        <SealTurnout :tally="data.tally" :counts-area="!isPoll(motion)" />
        <p v-if="missedQuorum" class="late">{{ missedQuorum }}</p>
        <template v-if="isWaiting">
          <div v-for="matter in data.open_matters" :key="matter.message" class="told" :data-matter="matter.code">
            {{ matter.message }}
            <span v-if="needsColleague(matter)" class="way">请同事登录核对</span>
            <RouterLink v-else class="way" :to="findRemedy(motion, matter).link" @click="$emit('close')">
              {{ findRemedy(motion, matter).words }}
            </RouterLink>
            <NoneCameButton
              v-if="matter.code === 'papers_untyped' && !data.motion.none_came"
              :id="motion.id"
              class="link way"
              @said="reload"
            />
            <span v-if="matter.code === 'papers_unentered'" class="way" @submit.stop>
              <WriteOffButton :motion="data.motion" @changed="reload" />
            </span>
            <small><HomeNames :homes="matter.homes" :unit="unit" /></small>
          </div>
        </template>
        <template v-else>
          <p>{{ motion.title }}。{{ isEarly ? '投票立即结束。' : '' }}出结果后不能更改。</p>
          <OwnTotals :totals="data.own_papers" />
        </template>
        <PaperStatements :motion="data.motion" @changed="reload" />
        <p v-for="warning in warnings" :key="warning.message" class="told">
          {{ warning.message }}
          <RouterLink
            v-if="warning.code === 'unserved'"
            class="way"
            :to="linkToUnserved(motion.id)"
            @click="$emit('close')"
          >
            查看名单
          </RouterLink>
          <RouterLink v-else-if="DOUBTS.includes(warning.code)" class="way" to="/doubts" @click="$emit('close')">
            去核实
          </RouterLink>
          <small><HomeNames :homes="warning.homes" :unit="unit" /></small>
        </p>
      </div>
    </LoadState>
  </DeedDialog>
</template>

<style scoped>
.findings {
  display: grid;
  gap: 8px;
  margin-bottom: 8px;
}
.told + .told {
  margin-top: 0;
}
.told small {
  display: block;
}
.told :deep(.way) {
  margin-left: 8px;
}
a.way,
.told :deep(.link) {
  text-decoration: underline;
}
</style>
