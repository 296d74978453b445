<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import { useRoute } from 'vue-router'
import { useAction } from '../api/action'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import ActionNote from '../parts/ActionNote.vue'
import DeedButton from '../parts/DeedButton.vue'
import LoadState from '../parts/LoadState.vue'
import ModalDialog from '../parts/ModalDialog.vue'
import PageTurner from '../parts/PageTurner.vue'
import { count, fullDay, fullDayAndTime } from '../words'
import ImportHomes from './ImportHomes.vue'
import ImportNonOwners from './ImportNonOwners.vue'

// The owners' lists that were imported, each with what it changed and the button that takes it back.
const PAGE_SIZE = 10
const NAMED = 3
const page = ref(1)
const opened = shallowRef<Schema['StaffReportBody']>()
const imports = useQuery(() =>
  want(api.GET('/api/v1/staff/roster-imports', { params: { query: { page: page.value, page_size: PAGE_SIZE } } })),
)
const show = useAction(async (id: string) => {
  opened.value = await want(api.GET('/api/v1/staff/roster-imports/{id}', { params: { path: { id } } }))
})
const { details } = useRoute().query
if (typeof details === 'string') void show.run(details)
const nameEstates = (names: string[]): string =>
  names.slice(0, NAMED).join('、') + (names.length > NAMED ? `等 ${names.length} 个小区` : '')

async function revert(id: string, reason: string): Promise<void> {
  await want(api.POST('/api/v1/staff/roster-imports/{id}/revert', { params: { path: { id } }, body: { reason } }))
  await imports.refresh()
}
</script>

<template>
  <section class="card" aria-label="导入记录">
    <h2>导入记录</h2>
    <LoadState :data="imports.data.value" :failed="imports.failed.value" @again="imports.refresh">
      <p v-if="!imports.data.value?.total" class="soft">暂无导入记录。</p>
      <template v-else>
        <table class="t">
          <thead>
            <tr>
              <th>时间</th>
              <th>经办人</th>
              <th>小区</th>
              <th class="n">新增（户）</th>
              <th class="n">变更（户）</th>
              <td />
            </tr>
          </thead>
          <tbody>
            <tr v-for="item in imports.data.value.items" :key="item.id">
              <td>{{ fullDayAndTime(item.at) }}</td>
              <td>{{ item.staff.name || '命令行' }}</td>
              <td>{{ nameEstates(item.estates) }}</td>
              <td class="n">{{ count(item.changes.created) }}</td>
              <td class="n">{{ count(item.changes.updated) }}</td>
              <td>
                <button class="link details" @click="show.run(item.id)">明细</button>
                <span v-if="item.reverted_at" class="soft">{{ fullDay(item.reverted_at) }}已撤销</span>
                <DeedButton
                  v-else
                  class="link"
                  words="撤销"
                  title="撤销这次导入？"
                  reason="撤销理由"
                  :run="(reason) => revert(item.id, reason)"
                >
                  <template v-if="item.changes.created"
                    >新增的
                    {{ count(item.changes.created) }}
                    户将被删除，已绑定的居民可在手机的“消息”里看到，须重新绑定。</template
                  >
                  <template v-if="item.changes.updated"
                    >变更的 {{ count(item.changes.updated) }} 户恢复为导入前的内容，原产权人的绑定一并恢复。</template
                  >
                  <template v-if="item.changes.removed">删除的 {{ count(item.changes.removed) }} 户一并恢复。</template>
                  已有表决、公告、会议或者更正用到这些房屋的，不能撤销。
                </DeedButton>
              </td>
            </tr>
          </tbody>
        </table>
        <ActionNote :refused="show.refused.value" />
        <PageTurner v-model="page" :total="imports.data.value.total" :size="PAGE_SIZE" unit="次" />
      </template>
    </LoadState>
    <ModalDialog
      v-if="opened"
      title="导入明细"
      :style="{ width: 'min(860px, calc(100vw - 40px))' }"
      @close="opened = undefined"
    >
      <ImportNonOwners
        v-if="opened.non_owners?.length"
        class="people"
        :people="opened.non_owners"
        :is-stored="opened.applied"
      />
      <ImportHomes :report="opened" />
      <p class="ends"><button @click="opened = undefined">返回</button></p>
    </ModalDialog>
  </section>
</template>

<style scoped>
.people {
  margin-bottom: 12px;
}
.details {
  margin: 0 14px;
}
</style>
