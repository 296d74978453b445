<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRouter } from 'vue-router'
import { api, want } from '../api/client'
import { saveFile } from '../api/files'
import DateField from '../parts/DateField.vue'
import DeedButton from '../parts/DeedButton.vue'
import DownloadButton from '../parts/DownloadButton.vue'
import FormButton from '../parts/FormButton.vue'
import MenuButton from '../parts/MenuButton.vue'
import { count, yuan } from '../words'
import { explainPause, loadSlips, type Detail } from './collection'
import CollectionForm from './CollectionForm.vue'

// The buttons in the head of a collection's page.
const { collection: c, saidPaid } = defineProps<{ collection: Detail; saidPaid: string[] }>()
const emit = defineEmits<{ changed: [] }>()
const router = useRouter()
const params = { path: { id: c.id } }
const isEditing = ref(false)
const ENDS = { close: '结束筹资', cancel: '取消筹资' }

async function publish(): Promise<void> {
  await want(api.POST('/api/v1/staff/collections/{id}/publish', { params }))
  emit('changed')
}
async function discard(): Promise<void> {
  await want(api.DELETE('/api/v1/staff/collections/{id}', { params }))
  await router.push('/estates/' + c.estate_id)
}
const extension = ref({ due_on: '', reason: '' })
async function extend(): Promise<void> {
  await want(api.POST('/api/v1/staff/collections/{id}/extend', { params, body: extension.value }))
  emit('changed')
}
async function changeStage(verb: keyof typeof ENDS | 'reopen' | 'continue', reason: string): Promise<void> {
  await want(api.POST(`/api/v1/staff/collections/{id}/${verb}`, { params, body: { reason } }))
  emit('changed')
}
const building = ref('')
const slips = computed((): number => c.buildings.reduce((sum, b) => sum + b.slips, 0))
const sheets = computed(() => c.buildings.find((b) => b.building === building.value)?.slips)
const printBuilding = (): Promise<void> =>
  saveFile(loadSlips(c.id, { building: building.value }), building.value + '交款通知单.pdf')
</script>

<template>
  <template v-if="c.status === 'draft'">
    <DeedButton words="删除草稿" title="删除这份草稿？" :run="discard">{{ c.title }}。删除后不能恢复。</DeedButton>
    <button @click="isEditing = true">修改</button>
    <DeedButton class="go" words="发布" title="发布这项筹资？" :disabled="!!c.obstacle" :run="publish">
      {{ count(c.homes_asked) }} 户应出 {{ yuan(c.asked_fen) }} 元，免交
      {{ c.exemptions.length }} 户。各户金额随即固定，已绑定的业主可在手机的“消息”里看到。
    </DeedButton>
    <CollectionForm v-if="isEditing" :draft="c" @close="isEditing = false" @stored="emit('changed')" />
  </template>
  <template v-else-if="c.status === 'open'">
    <DeedButton
      v-if="c.paused"
      words="继续筹资"
      :title="explainPause(c) + '，仍继续筹资？'"
      reason="原因"
      :run="(reason) => changeStage('continue', reason)"
    >
      恢复催缴。已绑定、未交齐的业主可在手机的“消息”里看到。
    </DeedButton>
    <MenuButton v-else words="打印">
      <DownloadButton v-if="slips" :name="c.title + '交款通知单.pdf'" :load="() => loadSlips(c.id, {})"
        >打印交款通知单</DownloadButton
      >
      <button v-else disabled>没有需要发通知单的住户</button>
      <FormButton v-if="slips && c.buildings.length > 1" words="打印一栋的通知单" deed="打印" :run="printBuilding">
        <label class="w">
          楼栋
          <select v-model="building" required>
            <option v-for="b in c.buildings" :key="b.building" :disabled="!b.slips">{{ b.building }}</option>
          </select>
        </label>
        <p v-if="sheets" class="w">共 {{ sheets }} 张 A4 纸，单面打印。</p>
        <p class="hint w">已交齐、免交、说不出和 14 天内说已交的住户不打印。</p>
      </FormButton>
    </MenuButton>
    <MenuButton :words="c.paused ? '结束或取消' : '更多'">
      <template v-if="!c.paused">
        <RouterLink class="button" to="/funds/bank-list">对银行流水</RouterLink>
        <RouterLink class="button" :to="{ query: { do: 'name_account' } }" replace>收款账户</RouterLink>
        <FormButton words="延长期限" :run="extend">
          <DateField v-model="extension.due_on" label="新的期限" :min="c.due_on" required />
          <label class="w">原因<input v-model="extension.reason" maxlength="200" required /></label>
          <p class="hint w">已绑定、未交齐的业主可在手机的“消息”里看到。已发的通知单仍可用于交款。</p>
        </FormButton>
      </template>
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
        <b v-if="saidPaid.length"
          >{{ saidPaid.join('、') }}说已交，还没有登记。这 {{ saidPaid.length }} 户的交款在开始退还余款以前仍可登记。</b
        >
      </DeedButton>
    </MenuButton>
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
</template>
