<script setup lang="ts">
import { computed } from 'vue'
import DeclineNote from '../funds/DeclineNote.vue'
import PledgeDeeds from '../funds/PledgeDeeds.vue'
import type { Pledge } from '../funds/purpose'
import { describeReceived } from '../funds/takings'
import DownloadButton from '../parts/DownloadButton.vue'
import ModalDialog from '../parts/ModalDialog.vue'
import { fullDay, homeArea, yuan } from '../words'
import { describeHome, findReply, loadSlips, type Detail, type Home } from './collection'

// All about one home of a published collection, and what is seldom done for it.
const { home } = defineProps<{ collection: Detail; home: Home; pledge?: Pledge }>()
defineEmits<{ close: []; correct: []; pay: []; changed: [] }>()
const isUnanswered = computed(() => home.asked_fen > 0 && home.unpaid_fen === home.asked_fen && !findReply(home))
</script>

<template>
  <ModalDialog :title="home.label" @close="$emit('close')">
    <p>{{ homeArea(home.area_m2 ?? null) }}，应出 {{ yuan(home.asked_fen) }} 元，{{ describeReceived(home) }}。</p>
    <p v-if="describeHome(home)">{{ describeHome(home) }}。</p>
    <p v-if="home.said_paid_on">本户{{ fullDay(home.said_paid_on) }}说已交，还没有登记到这笔钱。</p>
    <p v-if="home.decline_noted_at">
      {{ home.decline_noted_staff?.name }}于{{ fullDay(home.decline_noted_at) }}代记：这次不出。
    </p>
    <p class="soft">
      汇款码 {{ home.remit_code
      }}<template v-if="collection.pay_to"
        >，交到 {{ collection.pay_to.holder }}，{{ collection.pay_to.bank }}，{{ collection.pay_to.number }}</template
      >
    </p>
    <p v-if="pledge" class="row-actions"><PledgeDeeds :pledge="pledge" @changed="$emit('changed')" /></p>
    <p class="ends">
      <button @click="$emit('close')">关闭</button>
      <template v-if="collection.status === 'open'">
        <DownloadButton
          v-if="home.unpaid_fen && !collection.paused"
          :name="home.label + '交款通知单.pdf'"
          :load="() => loadSlips(collection.id, { property_id: home.property_id })"
          >打印通知单</DownloadButton
        >
        <DeclineNote
          v-if="isUnanswered || home.decline_noted_at"
          :home="home"
          :subject="{ collection_id: collection.id }"
          refusal="这次不出"
          :is-noted="!!home.decline_noted_at"
          @stored="$emit('changed')"
        />
        <button @click="$emit('correct')">更正、免交</button>
      </template>
      <button v-if="collection.status === 'open' || home.may_pay_late" class="go" @click="$emit('pay')">
        登记交款
      </button>
    </p>
  </ModalDialog>
</template>
