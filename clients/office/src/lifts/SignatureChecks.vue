<script setup lang="ts">
import { useAction } from '../api/action'
import { api, want, type Schema } from '../api/client'
import ActionNote from '../parts/ActionNote.vue'
import DeedButton from '../parts/DeedButton.vue'
import FileLinks from '../parts/FileLinks.vue'
import { fullDay, yuan } from '../words'
import { PAPERS, scanPath } from './signatures'
import type { Plan } from './terms'

// A sheet that one person has entered and another compares with its scan.
const props = defineProps<{ plan: Plan; sheet: Schema['StaffLiftSheetBody'] }>()
const emit = defineEmits<{ decided: [] }>()
const params = { path: { id: props.sheet.plan_id, sheet_id: props.sheet.id } }
const confirm = useAction(async () => {
  await want(api.POST('/api/v1/staff/lift-plans/{id}/sheets/{sheet_id}/confirm', { params }))
  emit('decided')
})
async function sendBack(reason: string) {
  await want(api.POST('/api/v1/staff/lift-plans/{id}/sheets/{sheet_id}/return', { params, body: { reason } }))
  emit('decided')
}
</script>

<template>
  <section class="card">
    <h2>签字待复核 <small>{{ plan.title }}第 {{ sheet.agreement_version }} 版，{{ PAPERS[sheet.kind] }}，{{ sheet.homes.length }} 户</small></h2>
    <ul>
      <li v-for="home in sheet.homes" :key="home.property_id">
        <b>{{ home.label }}</b> {{ fullDay(home.signed_on) }}{{ sheet.accept ? '同意' : '不签或撤回签署' }}{{ sheet.kind === 'agreement' ? `，${yuan(home.share_fen ?? 0)} 元` : '' }}
      </li>
    </ul>
    <ActionNote :refused="confirm.refused.value" />
    <div class="ends">
      <span v-if="sheet.outdated" class="soft">方案已经修改或撤回，这份签字不再适用，请退回。</span>
      <span v-else class="soft">{{ sheet.may_check ? '请对照原件核对每户的签名和日期。' : '须由另一位同事复核。' }}</span>
      <FileLinks :paths="sheet.scan_file_ids.map((file) => scanPath(sheet.plan_id, sheet.id, file))" words="查看扫描件" />
      <DeedButton words="退回" title="退回这次登记？" reason="哪里有误" :run="sendBack">
        这 {{ sheet.homes.length }} 户的登记和扫描件将被删除，须重新登记。{{ sheet.may_check ? '登记人可在“我的消息”里看到。' : '' }}
      </DeedButton>
      <button v-if="sheet.may_check && !sheet.outdated" class="go" :disabled="confirm.busy.value" @click="confirm.run">核对无误</button>
    </div>
  </section>
</template>

<style scoped>
ul { columns: 2; margin-bottom: 0; padding: 0; list-style: none; line-height: 1.9; }
.ends { align-items: center; }
</style>
