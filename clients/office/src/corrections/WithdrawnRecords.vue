<script setup lang="ts">
import { shallowRef } from 'vue'
import { useAction } from '../api/action'
import { api, want, type Schema } from '../api/client'
import ModalDialog from '../parts/ModalDialog.vue'
import CorrectionHistory from './CorrectionHistory.vue'

// The joint meetings, decisions and supervision visits that were entered by mistake.
const history = shallowRef<Schema['StaffCorrectableRecord']['history']>()
const open = useAction(async () => {
  history.value = (await want(api.GET('/api/v1/staff/withdrawn-records'))).history
})
const pathOf = (file: string) => `/api/v1/staff/withdrawn-records/files/${file}`
</script>

<template>
  <span v-if="open.refused.value" class="late" role="alert">{{ open.refused.value.message }}</span>
  <button @click="open.run">撤销记录</button>
  <ModalDialog v-if="history" title="已撤销的联席会议、议定事项和督查" @close="history = undefined">
    <p v-if="!history.length" class="soft">暂无撤销记录。</p>
    <CorrectionHistory :history="history" :path-of="pathOf" tall />
    <p class="ends"><button @click="history = undefined">返回</button></p>
  </ModalDialog>
</template>
