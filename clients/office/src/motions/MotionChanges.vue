<script setup lang="ts">
import { ref } from 'vue'
import type { Schema } from '../api/client'
import { session } from '../api/session'
import { hasQuestions } from '../assemblies/questions'
import { isPoll, nounOf } from '../polls/poll'
import CancelDialog from './CancelDialog.vue'
import ExtendDialog from './ExtendDialog.vue'
import ReceiptFinder from './ReceiptFinder.vue'
import ScrutineerDialog from './ScrutineerDialog.vue'
import SealDialog from './SealDialog.vue'
import SilenceDialog from './SilenceDialog.vue'

// What is seldom needed while a vote runs: entries of 更多.
const props = defineProps<{ motion: Schema['StaffMotionBody']; lacksQuorum?: boolean }>()
defineEmits<{ changed: [] }>()
const asked = ref<'' | 'extend' | 'seal' | 'cancel' | 'scrutineers' | 'silence' | 'receipt'>('')
const may = (deed: Schema['StaffMotionBody']['allowed'][number]) => props.motion.allowed.includes(deed)
const noun = nounOf(props.motion)
const findsReceipts = session.member!.rights.includes('paper.check')
</script>

<template>
  <button v-if="may('extend') && !motion.hold" @click="asked = 'extend'">延长{{ isPoll(motion) ? '征询' : '投票' }}时间</button>
  <button v-if="may('cancel') && (!isPoll(motion) || motion.paper_check === 'double')" @click="asked = 'scrutineers'">监票人</button>
  <button v-if="may('cancel') && motion.kind !== 'willingness' && !hasQuestions(motion) && motion.status !== 'counting'" @click="asked = 'silence'">从多数规则</button>
  <button v-if="findsReceipts" @click="asked = 'receipt'">查询回执号</button>
  <button v-if="may('close') && motion.status === 'open' && !motion.hold" @click="asked = 'seal'">提前出结果</button>
  <button v-if="may('cancel')" @click="asked = 'cancel'">取消{{ noun }}</button>
  <ReceiptFinder v-if="asked === 'receipt'" :id="motion.id" @close="asked = ''" />
  <ScrutineerDialog v-if="asked === 'scrutineers'" :id="motion.id" @close="asked = ''" />
  <SilenceDialog v-if="asked === 'silence'" :motion="motion" @close="asked = ''" @changed="$emit('changed')" />
  <ExtendDialog v-if="asked === 'extend'" :motion="motion" :lacks-quorum="lacksQuorum" @close="asked = ''" @changed="$emit('changed')" />
  <SealDialog v-if="asked === 'seal'" :motion="motion" @close="asked = ''" @sealed="$emit('changed')" @changed="$emit('changed')" />
  <CancelDialog v-if="asked === 'cancel'" :motion="motion" @close="asked = ''" @cancelled="$emit('changed')" />
</template>
