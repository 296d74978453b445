<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '../api/action'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import ActionNote from '../parts/ActionNote.vue'
import LoadState from '../parts/LoadState.vue'
import PageHead from '../parts/PageHead.vue'
import PageTurner from '../parts/PageTurner.vue'
import { dayAndTime } from '../words'
import { pageOf, wordsOf } from './things'

// The messages to one's own account.
const SIZE = 50
const page = ref(1)
const inbox = useQuery(() =>
  want(api.GET('/api/v1/staff/inbox', { params: { query: { page: page.value, page_size: SIZE } } })),
)
const markRead = useAction(async (id?: string) => {
  if (id) await want(api.POST('/api/v1/staff/inbox/{id}/read', { params: { path: { id } } }))
  else await want(api.POST('/api/v1/staff/inbox/read'))
  await inbox.refresh()
})
</script>

<template>
  <PageHead title="我的消息" :lead="inbox.data.value && `未读 ${inbox.data.value.unread} 条`">
    <template #crumb><RouterLink to="/account">我的账号</RouterLink></template>
    <button :disabled="markRead.busy.value || !inbox.data.value?.unread" @click="markRead.run()">全部标为已读</button>
  </PageHead>
  <section class="card">
    <ActionNote :refused="markRead.refused.value" />
    <LoadState :data="inbox.data.value" :failed="inbox.failed.value" @again="inbox.refresh">
      <p v-if="!inbox.data.value!.total">没有消息。</p>
      <template v-else>
        <table class="t tight cards">
          <tbody>
            <tr v-for="m in inbox.data.value!.items" :key="m.id">
              <td class="when">{{ dayAndTime(m.at) }}</td>
              <td class="text" :class="{ soft: m.read_at }">{{ m.text }}</td>
              <td class="n row-actions">
                <RouterLink v-if="pageOf(m.about)" :to="pageOf(m.about)!">查看{{ wordsOf(m.about) }}</RouterLink>
                <button v-if="!m.read_at" class="link" :disabled="markRead.busy.value" @click="markRead.run(m.id)">
                  标为已读
                </button>
              </td>
            </tr>
          </tbody>
        </table>
        <PageTurner v-model="page" :total="inbox.data.value!.total" :size="SIZE" />
      </template>
    </LoadState>
  </section>
</template>

<style scoped>
.text {
  width: 99%;
  white-space: pre-line;
}
</style>
