<script setup lang="ts">
import { ref } from 'vue'
import { useRouter } from 'vue-router'
import { useAction } from '../api/action'
import { api, want, type Schema } from '../api/client'
import SplitTable from '../messages/SplitTable.vue'
import ActionNote from '../parts/ActionNote.vue'
import ModalDialog from '../parts/ModalDialog.vue'
import PublishDialog from '../parts/PublishDialog.vue'
import { useAskForm } from '../way/errand'
import type { Purpose } from './purpose'

// The entries of 更多 on the money of one lift or estate.
const props = defineProps<{ purpose: Purpose; name: string; audience: Schema['AudienceBody'] }>()
const router = useRouter()
const ask = useAskForm()
const body = { purpose: props.purpose }

const reminded = ref<Schema['MessagesChannelCounts']>()
const remind = useAction(async () => {
  reminded.value = (await want(api.POST('/api/v1/staff/ledger/remind', { body }))).households
})

const isPublishing = ref(false)
async function publish(): Promise<void> {
  const { notice_id: id, published } = await want(api.POST('/api/v1/staff/ledger/publish', { body }))
  await router.push(published ? '/notices/' + id : `/notices/${id}/draft`)
}
</script>

<template>
  <button :disabled="remind.busy.value" @click="remind.run">提醒交款</button>
  <ActionNote :refused="remind.refused.value" />
  <button @click="isPublishing = true">{{ purpose.type === 'lift' ? '向业主公开收支' : '向业主公开' }}</button>
  <RouterLink class="button" to="/funds/bank-list">对银行流水</RouterLink>
  <button @click="ask('balances')">维修资金余额</button>
  <ModalDialog v-if="reminded" title="交款提醒" @close="reminded = undefined">
    <template v-if="Object.values(reminded).some(Boolean)">
      <SplitTable :rows="{ 本次: reminded }" />
      <p class="hint">今天已经提醒过的不再发送，也不计入。</p>
    </template>
    <p v-else>没有到期未缴、今天尚未提醒的住户。</p>
    <p class="ends"><button @click="reminded = undefined">关闭</button></p>
  </ModalDialog>
  <PublishDialog
    v-if="isPublishing"
    :title="name + '收支公布'"
    :audience="audience"
    :run="publish"
    @close="isPublishing = false"
  >
    <p>以公告公布本台账的收支，不写住户的门牌。</p>
  </PublishDialog>
</template>
