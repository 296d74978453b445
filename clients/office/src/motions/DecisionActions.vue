<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
import { useRouter } from 'vue-router'
import { api, want, type Schema } from '../api/client'
import { session } from '../api/session'
import EndingButton from '../endings/EndingButton.vue'
import type { Ending, EndingFields } from '../endings/endings'
import FormDialog from '../parts/FormDialog.vue'
import ModalDialog from '../parts/ModalDialog.vue'

// Annulling a sealed vote, and asking it again; of an assembly, also one question.
const props = defineProps<{ motion: Schema['StaffMotionBody'] }>()
type Authority = 'court' | 'government'
const router = useRouter()
const { rights } = session.member!
const form = reactive({ id: '', by: '' as Authority | '', document: '' })
const isAsking = ref(false)
const isProposed = ref(false)
const isSurvey = computed(() => props.motion.kind === 'willingness')
const again = computed(() => (isSurvey.value ? '重新征询' : '重新表决'))

function reset(): void {
  Object.assign(form, { id: props.motion.motions ? '' : props.motion.id, by: '', document: '' })
}

function annul(fields: EndingFields, dry_run: boolean): Promise<Ending> {
  const { id, ...body } = { ...form, ...fields, by: form.by as Authority }
  return want(api.POST('/api/v1/staff/motions/{id}/annul', { params: { path: { id }, query: { dry_run } }, body }))
}

function openAgain(): void {
  reset()
  isAsking.value = true
}

async function askAgain(): Promise<void> {
  const draft = await want(api.POST('/api/v1/staff/motions/{id}/ask-again', { params: { path: { id: form.id } } }))
  await router.push(`/motions/${draft.id}/draft`)
}
</script>

<template>
  <EndingButton
    v-if="rights.includes('motions.annul') && !motion.annulled"
    words="登记撤销"
    day="撤销日期"
    papers="文书的照片或扫描件"
    :send="annul"
    @open="reset"
    @done="isProposed = true"
  >
    <label v-if="motion.motions" class="w">
      撤销的议题
      <select v-model="form.id" required>
        <option v-for="q in motion.motions" :key="q.id" :value="q.id" :disabled="!!q.annulled">{{ q.title }}</option>
        <option :value="motion.id">全部议题</option>
      </select>
    </label>
    <label class="w"
      >文书名称和文号（向居民公开，勿写姓名）<input v-model="form.document" required maxlength="200"
    /></label>
    <label>
      撤销机关
      <select v-model="form.by" required>
        <option value="" disabled>请选择</option>
        <option value="court">人民法院</option>
        <option value="government">街道办事处或住建部门</option>
      </select>
    </label>
  </EndingButton>
  <button v-if="rights.includes('motions.draft') && !motion.version_sm3" @click="openAgain">{{ again }}</button>
  <FormDialog v-if="isAsking" :title="again" deed="起草" :run="askAgain" @close="isAsking = false">
    <label v-if="motion.motions" class="w">
      议题
      <select v-model="form.id" required>
        <option v-for="q in motion.motions" :key="q.id" :value="q.id">{{ q.title }}</option>
        <option :value="motion.id">全部议题</option>
      </select>
    </label>
    <p class="w">按原来的内容和新的日期起草，发布前可以修改。</p>
    <p v-if="!isSurvey" class="w hint">原决定仍然有效的，新的表决通过后才被取代；未通过的，原决定不变。</p>
    <p v-else-if="!motion.other_matter" class="w hint">新的征询参与达到比例后，无论是否通过，均以新的结果为准。</p>
  </FormDialog>
  <ModalDialog v-if="isProposed" title="已提交复核" @close="isProposed = false"
    ><p>撤销尚未生效。请街道另一名工作人员在本页下方的“变更登记”中复核。</p>
    <p class="ends"><button @click="isProposed = false">知道了</button></p></ModalDialog
  >
</template>
