<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRouter } from 'vue-router'
import { useAction } from '../api/action'
import { api, type Schema } from '../api/client'
import ActionNote from '../parts/ActionNote.vue'
import DownloadButton from '../parts/DownloadButton.vue'
import FileLinks from '../parts/FileLinks.vue'
import { CODES, fullDay, yuan } from '../words'
import BuyInDialog from './BuyInDialog.vue'
import { describeWorks, draftPublicity } from './publicity'
import { scanPaths, type HomeState, type Scans, type Signature } from './signatures'
import type { Plan } from './terms'

// Where each home stands on one variant, and the papers that go with it.
const props = defineProps<{ id: string; plan: Plan; state: Schema['LiftStateBody']; scans: Scans }>()
defineEmits<{ sign: []; changed: [] }>()
const router = useRouter()
const options = { params: { path: { id: props.id } }, parseAs: 'blob' } as const
const outside = computed(() => props.state.homes.filter((home) => !home.joins))
const isOpen = computed(() => props.plan.status === 'open')
const buyingIn = ref(false)
const publicise = useAction(async () => router.push(`/notices/${await draftPublicity(props.id, props.plan)}/draft`))

function standing(home: HomeState, kind: Signature['kind']) {
  if (home.paper?.kind === kind) return '待复核'
  const signature = home[kind]
  if (signature) return fullDay(signature.signed_on) + (signature.accept ? '已签' : '已撤回')
  if (kind === 'consent') return home.occupied ? '未签' : ''
  if (!home.joins) return '不参加'
  if (home.lapsed?.accept) return fullDay(home.lapsed.signed_on) + '所签已失效'
  return home.share_fen ? '未签' : '不出资'
}
const amount = (fen: number) => (fen ? yuan(fen) : '')
</script>

<template>
  <section class="card">
    <h2>各户签署情况</h2>
    <p class="soft">{{ [`${plan.title}，第 ${plan.version} 版`, ...describeWorks(plan)].join('；') }}</p>
    <p v-for="(clause, i) in plan.clauses" :key="i">补充条款 {{ i + 1 }}：{{ clause }}</p>
    <table class="t tight">
      <thead>
        <tr>
          <th>房屋</th>
          <th>费用分摊协议</th>
          <th>占用专有部分同意书</th>
          <th class="n">出资（元）</th>
          <th class="n">年运行费（元）</th>
          <th class="n">获得补偿（元）</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="home in state.homes" :key="home.property_id">
          <td>
            <RouterLink :to="'/homes/' + home.property_id">{{ home.label }}</RouterLink>
          </td>
          <td v-for="kind in ['agreement', 'consent'] as const" :key="kind">
            {{ standing(home, kind) }}
            <FileLinks
              :paths="scanPaths(id, scans, home[kind] ?? (kind === 'agreement' ? home.lapsed : undefined))"
              words="扫描件"
            />
          </td>
          <td class="n">{{ amount(home.share_fen) }}</td>
          <td class="n">{{ amount(home.yearly_fen) }}</td>
          <td class="n">{{ amount(home.compensation_fen) }}</td>
        </tr>
      </tbody>
    </table>
    <p class="ends">
      <button v-if="isOpen && outside.length && !state.other_in_force" @click="buyingIn = true">住户后加入</button>
      <DownloadButton
        :name="plan.unit + '协议.pdf'"
        :load="() => api.GET('/api/v1/staff/lift-plans/{id}/agreement.pdf', options)"
        >打印协议</DownloadButton
      >
      <DownloadButton
        :name="plan.unit + '分摊表.pdf'"
        :load="() => api.GET('/api/v1/staff/lift-plans/{id}/shares.pdf', options)"
        >打印各户分摊表</DownloadButton
      >
      <DownloadButton
        :name="plan.unit + '分摊表.xlsx'"
        :load="() => api.GET('/api/v1/staff/lift-plans/{id}/shares.xlsx', options)"
      >
        下载分摊表
      </DownloadButton>
      <DownloadButton
        v-if="plan.compensation_fen"
        :name="plan.unit + '补偿协议.pdf'"
        :load="() => api.GET('/api/v1/staff/lift-plans/{id}/compensation.pdf', options)"
      >
        打印补偿协议
      </DownloadButton>
      <DownloadButton
        :name="plan.unit + '签字表.pdf'"
        :load="() => api.GET('/api/v1/staff/lift-plans/{id}/signatures.pdf', options)"
      >
        打印签字表
      </DownloadButton>
      <button v-if="isOpen" :disabled="publicise.busy.value" @click="publicise.run">起草方案公示</button>
      <button
        v-if="isOpen && !state.other_in_force && state.verdict !== 'not_passed' && !CODES.decision_ended[state.verdict]"
        @click="$emit('sign')"
      >
        登记签字
      </button>
    </p>
    <ActionNote :refused="publicise.refused.value" />
    <BuyInDialog
      v-if="buyingIn"
      :plan-id="id"
      :outside="outside"
      @close="buyingIn = false"
      @proposed="$emit('changed')"
    />
  </section>
</template>
