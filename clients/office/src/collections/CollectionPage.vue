<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRouter } from 'vue-router'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import VoucherChecks from '../funds/VoucherChecks.vue'
import DateField from '../parts/DateField.vue'
import DeedButton from '../parts/DeedButton.vue'
import DownloadButton from '../parts/DownloadButton.vue'
import FormButton from '../parts/FormButton.vue'
import LoadState from '../parts/LoadState.vue'
import MenuButton from '../parts/MenuButton.vue'
import PageHead from '../parts/PageHead.vue'
import { CODES, count, fullDay, yuan } from '../words'
import AreaChanges from './AreaChanges.vue'
import { describeStatus, explainPause, loadSlips } from './collection'
import CollectionForm from './CollectionForm.vue'
import CollectionHomes from './CollectionHomes.vue'
import SharePaid from './SharePaid.vue'

const props = defineProps<{ id: string }>()
const router = useRouter()
const params = computed(() => ({ path: { id: props.id } }))
const {
  data: c,
  failed,
  refresh,
} = useQuery(() => want(api.GET('/api/v1/staff/collections/{id}', { params: params.value })))
const ledger = computed(() => '/funds/estate/' + c.value?.estate_id)
const isEditing = ref(false)
const checks = ref<InstanceType<typeof VoucherChecks>>()
const changed = () => Promise.all([refresh(), checks.value?.refresh()])
const ENDS = { cancel: '取消筹资', close: '结束筹资' }

async function publish() {
  await want(api.POST('/api/v1/staff/collections/{id}/publish', { params: params.value }))
  await refresh()
}
async function discard() {
  await want(api.DELETE('/api/v1/staff/collections/{id}', { params: params.value }))
  await router.push(ledger.value)
}
const extension = ref({ due_on: '', reason: '' })
async function extend() {
  await want(api.POST('/api/v1/staff/collections/{id}/extend', { params: params.value, body: extension.value }))
  await refresh()
}
async function changeStage(verb: keyof typeof ENDS | 'reopen' | 'continue', reason: string) {
  await want(api.POST(`/api/v1/staff/collections/{id}/${verb}`, { params: params.value, body: { reason } }))
  await refresh()
}
</script>

<template>
  <LoadState :data="c" :failed="failed" thing="这项筹资" @again="refresh">
    <template v-if="c">
      <PageHead
        :title="c.title"
        :estate-id="c.estate_id"
        :lead="[describeStatus(c), c.scope.label, c.basis_words, fullDay(c.due_on) + '前交'].join(' · ')"
      >
        <template #crumb
          ><RouterLink to="/funds">资金</RouterLink> / <RouterLink :to="ledger">小区台账</RouterLink></template
        >
        <template v-if="c.status === 'draft'">
          <DeedButton words="删除草稿" title="删除这份草稿？" :run="discard"
            >{{ c.title }}。删除后不能恢复。</DeedButton
          >
          <button @click="isEditing = true">修改</button>
          <DeedButton class="go" words="发布" title="发布这项筹资？" :disabled="!!c.obstacle" :run="publish">
            {{ count(c.homes_asked) }} 户应出 {{ yuan(c.asked_fen) }} 元，免交
            {{ c.exemptions.length }} 户。各户金额随即固定，已绑定的业主可在手机的“消息”里看到。
          </DeedButton>
        </template>
        <template v-else-if="c.status === 'open'">
          <FormButton v-if="!c.paused" words="延长期限" :run="extend">
            <DateField v-model="extension.due_on" label="新的期限" :min="c.due_on" required />
            <label class="w">原因<input v-model="extension.reason" maxlength="200" required /></label>
            <p class="hint w">已绑定、未交齐的业主可在手机的“消息”里看到。已发的通知单仍可用于交款。</p>
          </FormButton>
          <RouterLink class="button" to="/funds/bank-list">对银行流水</RouterLink>
          <MenuButton :words="c.paused ? '结束或取消' : '更多'">
            <DeedButton
              v-for="(words, verb) in ENDS"
              :key="verb"
              :words="words"
              :title="words + '？'"
              reason="原因（向居民公开）"
              :run="(reason) => changeStage(verb, reason)"
            >
              此后不再收款，未交的认缴失效。余款
              {{ yuan(c.left_fen) }}
              元先退住户多交的部分，其余按各户所交比例退还，并通知业主。还有工程款要付的，请先登记支出。
              <b v-if="c.refund_claim_fen > c.left_fen"
                >住户多交的 {{ yuan(c.refund_claim_fen) }} 元已不够退，结束后仍须退还。</b
              >
            </DeedButton>
          </MenuButton>
          <DeedButton
            v-if="c.paused"
            words="继续筹资"
            :title="explainPause(c) + '，仍继续筹资？'"
            reason="原因"
            :run="(reason) => changeStage('continue', reason)"
          >
            恢复催缴。已绑定、未交齐的业主可在手机的“消息”里看到。
          </DeedButton>
          <DownloadButton v-else class="go" :name="c.title + '交款通知单.pdf'" :load="() => loadSlips(id, {})"
            >打印交款通知单</DownloadButton
          >
        </template>
        <DeedButton
          v-else
          words="恢复筹资"
          title="恢复这项筹资？"
          reason="原因"
          :run="(reason) => changeStage('reopen', reason)"
        >
          只能在退还余款以前恢复。已绑定的业主可在手机的“消息”里看到；已失效的认缴不恢复。
        </DeedButton>
      </PageHead>
      <p v-if="c.paused" class="told late" role="status">
        {{ explainPause(c) }}，这项筹资暂停催缴，居民看到的是“先不用交”。请决定结束还是继续。
      </p>
      <section class="card">
        <p v-if="c.obstacle" class="late" role="alert">还不能发布：{{ c.obstacle }}。</p>
        <SharePaid v-else :collection="c" />
        <p v-if="c.status !== 'draft'" class="soft">
          到账 {{ yuan(c.received_fen) }} 元，结余 {{ yuan(c.left_fen) }} 元。
        </p>
        <p v-if="c.refund_claim_fen > c.refund_due_fen" class="late">
          结余不足，现在可退 {{ yuan(c.refund_due_fen) }} 元。{{
            c.ended_at ? '请' : '可以等新的交款到账，或者'
          }}在小区台账冲销支出，改由其他资金支付。
        </p>
        <p v-if="c.ended_at">{{ fullDay(c.ended_at) }}{{ CODES.collection_status[c.status] }}：{{ c.end_reason }}</p>
        <p v-else-if="c.pay_to" class="soft">交到 {{ c.pay_to.holder }}，{{ c.pay_to.bank }}，{{ c.pay_to.number }}</p>
        <p v-else>
          尚未登记收款账户，居民只能到社区交款。<RouterLink :to="ledger + '?do=name_account'">登记收款账户</RouterLink>
        </p>
      </section>
      <AreaChanges v-if="c.area_changes.length" :collection="c" @changed="refresh" />
      <VoucherChecks v-if="c.status !== 'draft'" ref="checks" :purpose-id="c.estate_id" @checked="refresh" />
      <CollectionHomes :key="c.id + c.scope.id" :collection="c" @changed="changed" />
      <CollectionForm v-if="isEditing" :draft="c" @close="isEditing = false" @stored="refresh" />
    </template>
  </LoadState>
</template>

<style scoped>
.told {
  margin-bottom: 16px;
}
.card a {
  text-decoration: underline;
}
</style>
