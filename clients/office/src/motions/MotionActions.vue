<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRouter } from 'vue-router'
import { useAction } from '../api/action'
import { api, want, type Schema } from '../api/client'
import { saveFile } from '../api/files'
import PrintDialog from '../papers/PrintDialog.vue'
import ActionNote from '../parts/ActionNote.vue'
import RemindDialog from '../parts/RemindDialog.vue'
import DecisionActions from './DecisionActions.vue'
import SealDialog from './SealDialog.vue'

// What is done with a vote day by day, the deed of its present step in green.
const props = defineProps<{ motion: Schema['StaffMotionBody'] }>()
const emit = defineEmits<{ changed: [] }>()
const router = useRouter()
const asked = ref<'' | 'print' | 'remind' | 'seal'>('')
const params = computed(() => ({ path: { id: props.motion.id } }))
const may = (deed: Schema['StaffMotionBody']['allowed'][number]) => props.motion.allowed.includes(deed)
const counting = computed(() => props.motion.status === 'counting')

const printResult = useAction(() =>
  saveFile(api.GET('/api/v1/staff/motions/{id}/result.pdf', { params: { ...params.value, query: { part: 'wall' } }, parseAs: 'blob' }), props.motion.title + '结果公告.pdf'),
)
const copy = useAction(async () => {
  const draft = await want(api.POST('/api/v1/staff/motions/{id}/copy', { params: params.value }))
  await router.push(`/motions/${draft.id}/draft`)
})
</script>

<template>
  <ActionNote :refused="printResult.refused.value ?? copy.refused.value" />
  <button v-if="may('print_papers')" @click="asked = 'print'">打印表决票</button>
  <button v-if="may('visit') && motion.status === 'open'" @click="asked = 'remind'">提醒未投</button>
  <RouterLink v-if="(counting || motion.hold) && may('check_paper')" class="button" :to="`/motions/${motion.id}/receipts`">收票登记</RouterLink>
  <RouterLink v-if="may('enter_paper')" class="button" :class="{ go: !counting && !motion.hold }" :to="`/motions/${motion.id}/papers`">录入纸质票</RouterLink>
  <button v-if="may('close') && counting && !motion.hold" class="go" @click="asked = 'seal'">封存结果</button>
  <button v-if="may('copy') && ['closed', 'cancelled'].includes(motion.status)" :disabled="copy.busy.value" @click="copy.run">复制为新表决</button>
  <template v-if="motion.status === 'closed'">
    <DecisionActions :motion="motion" />
    <template v-if="may('export_result')">
      <button :disabled="printResult.busy.value" @click="printResult.run">打印结果公告</button>
      <RouterLink class="button go" :to="'/notices/new?motion=' + motion.id">公示结果</RouterLink>
    </template>
  </template>
  <PrintDialog v-if="asked === 'print'" :motion="motion" @close="asked = ''" />
  <RemindDialog v-if="asked === 'remind'" :id="motion.id" of="motions" title="提醒未投票的业主" @close="asked = ''" />
  <SealDialog v-if="asked === 'seal'" :motion="motion" @close="asked = ''" @sealed="emit('changed')" @refused="emit('changed')" />
</template>
