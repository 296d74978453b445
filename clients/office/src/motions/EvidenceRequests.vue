<script setup lang="ts">
import { ref } from 'vue'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import CorrectButton from '../corrections/CorrectButton.vue'
import DeedDialog from '../parts/DeedDialog.vue'
import PageTurner from '../parts/PageTurner.vue'
import { dayAndTime } from '../words'

// Owners' requests for the bundle, which the street grants or refuses.
type Request = Schema['StaffEvidenceRequestBody']
const props = defineProps<{ id: string }>()
const SIZE = 10
const page = ref(1)
const answering = ref<{ request: Request; grants: boolean }>()

const {
  data: requests,
  failed,
  refresh,
} = useQuery(() => {
  const params = { path: { id: props.id }, query: { page: page.value, page_size: SIZE } }
  return want(api.GET('/api/v1/staff/motions/{id}/evidence-requests', { params }))
})

async function answer(reason: string) {
  const { request, grants } = answering.value!
  await want(
    api.POST('/api/v1/staff/motions/{id}/evidence-requests/{request_id}/answer', {
      params: { path: { id: props.id, request_id: request.id } },
      body: { status: grants ? 'granted' : 'refused', answer: reason },
    }),
  )
  await refresh()
}
</script>

<template>
  <section v-if="requests?.total || failed" class="card">
    <h2>核验材料申请</h2>
    <p v-if="failed" class="late">{{ failed.message }}</p>
    <div v-for="request in requests?.items" :key="request.id" class="request">
      <p>
        <b>{{ request.home }}</b> <small class="soft">{{ dayAndTime(request.at) }}</small>
      </p>
      <p>{{ request.reason }}</p>
      <p v-if="request.status === 'open'" class="ends">
        <button @click="answering = { request, grants: false }">不予提供</button>
        <button @click="answering = { request, grants: true }">同意提供</button>
      </p>
      <p v-else class="soft">
        {{ request.status === 'granted' ? '已同意提供' : '不予提供' }}（{{ request.answered_by?.name }}）{{
          request.answer
        }}
        <CorrectButton :id="request.id" of="evidence-requests" :name="request.home + ' 的申请'" @corrected="refresh" />
      </p>
    </div>
    <PageTurner v-if="requests" v-model="page" :total="requests.total" :size="SIZE" />
    <DeedDialog
      v-if="answering"
      :title="`${answering.grants ? '同意' : '不予'}向 ${answering.request.home} 的业主提供核验材料？`"
      :deed="answering.grants ? '确定提供' : '确定不予提供'"
      stay="取消"
      :reason="answering.grants ? undefined : '理由（将告知申请人）'"
      :run="answer"
      @close="answering = undefined"
    >
      <p>核验材料列有每户的面积和选择，可能据此认出具体住户。答复和每次下载均记入操作记录。</p>
    </DeedDialog>
  </section>
</template>

<style scoped>
.request {
  margin-top: 12px;
  overflow-wrap: anywhere;
}
.request + .request {
  padding-top: 12px;
  border-top: 1px solid var(--line);
}
</style>
