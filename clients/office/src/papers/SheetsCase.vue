<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '../api/action'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import ActionNote from '../parts/ActionNote.vue'
import DeedDialog from '../parts/DeedDialog.vue'
import LoadState from '../parts/LoadState.vue'
import ModalDialog from '../parts/ModalDialog.vue'
import { readNames } from '../parts/nameList'
import NamesInput from '../parts/NamesInput.vue'
import { dayAndTime } from '../words'
import { differenceInWords, type Said } from './marks'
import ScanView from './ScanView.vue'
import { describeSheet, type TypedSheet } from './sheets'

// One home's differing sheets. A second clerk says from the originals which is the later, or records the owner's word.
const props = defineProps<{ motionId: string; voter: Schema['StaffVoterBody'] }>()
const emit = defineEmits<{ settled: [] }>()
const path = { id: props.motionId, voter_id: props.voter.voter_id }
const label = props.voter.properties.map((home) => home.label).join('、')
const isOwnerPresent = ref(false)
const witnesses = ref('')
const isNeitherAsked = ref(false)
const shown = ref<TypedSheet>()

const sheets = useQuery(async (): Promise<(TypedSheet & { says: string })[]> => {
  const line = await want(api.GET('/api/v1/staff/motions/{id}/voters/{voter_id}/paper', { params: { path } }))
  const differing = (line.sheets ?? []).filter((sheet) => sheet.state === 'conflict')
  const read = differing.map((sheet): Said => ({ ...sheet, choice: sheet.choice ?? '' }))
  return differing.map((sheet, i) => {
    const differences = read.map((other) => differenceInWords(read[i]!, other, line))
    return { ...sheet, says: differences.find(Boolean) ?? '' }
  })
})

async function send(body: { stands: 'paper' | 'neither'; sheet?: number; witnesses?: string[] }): Promise<void> {
  await want(api.POST('/api/v1/staff/motions/{id}/ballots/{voter_id}/conflict', { params: { path }, body }))
  emit('settled')
}
const choose = useAction((sheet: number) =>
  send({ stands: 'paper', sheet, witnesses: isOwnerPresent.value ? readNames(witnesses.value).names : undefined }),
)

function loadScan(fileId: string): Promise<unknown> {
  const params = { path: { ...path, file_id: fileId } }
  return want(api.GET('/api/v1/staff/motions/{id}/ballots/{voter_id}/scans/{file_id}', { params, parseAs: 'blob' }))
}
</script>

<template>
  <div class="case">
    <p>
      <b>{{ label }}</b> {{ voter.owners_masked }}
    </p>
    <p v-if="voter.own_conflict" class="soft">后一张是您录入的，请业主在手机上选一张，或请同事登录确认。</p>
    <p v-else class="soft">请取出原件，看签名、落款和收票的批次。只凭录入的日期不能确认先后。</p>
    <LoadState :data="sheets.data.value" :failed="sheets.failed.value" @again="sheets.refresh">
      <p v-for="sheet in sheets.data.value" :key="sheet.sheet" class="line">
        <span>
          第 {{ sheet.sheet }} 张：{{ describeSheet(sheet) }}，<b>{{ sheet.says }}</b
          >{{ ' ' }}
          <small class="soft">{{ sheet.staff.name }} {{ dayAndTime(sheet.entered_at) }} 录入</small>
        </span>
        <button v-if="sheet.scan_file_ids?.length" class="link" @click="shown = sheet">看照片</button>
        <button
          v-if="!voter.own_conflict"
          :disabled="choose.busy.value || (isOwnerPresent && !witnesses)"
          @click="choose.run(sheet.sheet)"
        >
          {{ isOwnerPresent ? `业主确认以第 ${sheet.sheet} 张为准` : `第 ${sheet.sheet} 张在后，以它为准` }}
        </button>
      </p>
    </LoadState>
    <div v-if="!voter.own_conflict" class="line">
      <label><input v-model="isOwnerPresent" type="checkbox" />业主当面确认</label>
      <NamesInput v-if="isOwnerPresent" v-model="witnesses" aria-label="见证人" placeholder="两名见证人，用顿号隔开" />
      <button v-else @click="isNeitherAsked = true">分不出先后</button>
    </div>
    <ActionNote :refused="choose.refused.value" />
    <DeedDialog
      v-if="isNeitherAsked"
      title="分不出先后，按无效票计？"
      deed="按无效票计"
      stay="再看看"
      :run="() => send({ stands: 'neither' })"
      @close="isNeitherAsked = false"
    >
      <p>{{ label }}的这几张票都不计入同意或不同意，结果上会写明。</p>
    </DeedDialog>
    <ModalDialog v-if="shown" :title="`${label}第 ${shown.sheet} 张`" @close="shown = undefined">
      <div class="scan"><ScanView :load="loadScan" :scans="shown.scan_file_ids ?? []" band="" /></div>
      <p class="ends"><button @click="shown = undefined">关闭</button></p>
    </ModalDialog>
  </div>
</template>

<style scoped>
.case {
  padding: 10px 0;
  border-top: 1px solid var(--line);
}
.line {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 8px 16px;
  margin-top: 8px;
}
.line > :first-child {
  flex: 1 1 240px;
}
label {
  display: flex;
  align-items: center;
  gap: 6px;
}
label input {
  width: auto;
  margin: 0;
}
.scan {
  display: grid;
  height: 65vh;
}
</style>
