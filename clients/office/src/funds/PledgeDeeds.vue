<script setup lang="ts">
import { ref } from 'vue'
import { api, want } from '../api/client'
import DeedButton from '../parts/DeedButton.vue'
import DownloadButton from '../parts/DownloadButton.vue'
import { yuan } from '../words'
import { isUnpriced, nameKind } from './offers'
import PledgeVouchers from './PledgeVouchers.vue'
import { PLEDGE_WORDS, whoPledged, type Pledge } from './purpose'

// The withdrawal, the vouchers and the certificate of a pledge, or of a home in a collection.
const { pledge } = defineProps<{ pledge: Pledge }>()
const emit = defineEmits<{ changed: [] }>()
const params = { path: { id: pledge.id } }
const who = whoPledged(pledge)
const word = pledge.collection_id ? '回复' : PLEDGE_WORDS[pledge.purpose.type]
const showsVouchers = ref(false)
const loadCertificate = () => api.GET('/api/v1/staff/pledges/{id}/certificate.pdf', { params, parseAs: 'blob' })

async function withdraw(): Promise<void> {
  await want(api.POST('/api/v1/staff/pledges/{id}/withdraw', { params }))
  emit('changed')
}
</script>

<template>
  <DeedButton
    v-if="pledge.may_withdraw && !(pledge.collection_id && pledge.arriving_fen)"
    class="link"
    words="撤回"
    :title="`撤回${word}？`"
    :aria-label="`撤回${word}：${who}`"
    :run="withdraw"
  >
    {{ who }}，{{ isUnpriced(pledge) ? nameKind(pledge) : `答应出 ${yuan(pledge.amount_fen)} 元` }}。
    <template v-if="pledge.received_fen > pledge.refunded_fen">
      已经到账的钱，还有 {{ yuan(pledge.received_fen - pledge.refunded_fen) }} 元要退还。
    </template>
  </DeedButton>
  <button class="link" :aria-label="'查看凭证：' + who" @click="showsVouchers = true">凭证</button>
  <DownloadButton
    v-if="pledge.received_fen || pledge.in_kind_fen"
    class="link"
    :name="who + '出资证明.pdf'"
    :load="loadCertificate"
    >证明</DownloadButton
  >
  <PledgeVouchers v-if="showsVouchers" :pledge="pledge" @close="showsVouchers = false" />
</template>
