<script setup lang="ts">
import { computed, ref } from 'vue'
import { api, want, type Schema } from '../api/client'
import { session } from '../api/session'
import { talliesOf, type Tally } from '../motions/tally'
import DeedDialog from '../parts/DeedDialog.vue'
import FileLinks from '../parts/FileLinks.vue'
import { area, count } from '../words'
import { questionsOf } from './draft'
import { methodInWords, numbered } from './questions'

// The questions of a vote that is not sealed yet; their votes only where they are public meanwhile.
const props = defineProps<{ motion: Schema['StaffMotionBody']; tally: Tally }>()
const emit = defineEmits<{ changed: [] }>()
const rows = computed(() => questionsOf(props.motion).map((q, i) => ({ q, tally: talliesOf(props.tally)[i] })))
const conducts = session.member!.rights.includes('motions.conduct')
const leaving = ref<{ id: string; code: string; label: string }>()

const votes = (of?: { heads: number; area_m2: number } | null) =>
  of ? `${count(of.heads)} 户，${area(of.area_m2)} ㎡` : ''

async function withdraw(reason: string) {
  const { id, code } = leaving.value!
  await want(api.POST('/api/v1/staff/motions/{id}/withdrawals', { params: { path: { id } }, body: { code, reason } }))
  emit('changed')
}
</script>

<template>
  <section class="card">
    <h2>
      议题 <small>共 {{ rows.length }} 项，各议题分别计票</small>
    </h2>
    <details v-for="({ q, tally: own }, i) in rows" :key="q.id">
      <summary>
        <b>{{ numbered(q.title, i, rows.length) }}</b> <span class="soft">{{ methodInWords(q) }}</span>
      </summary>
      <p v-if="q.text !== q.title" class="text">{{ q.text }}</p>
      <FileLinks
        v-if="q.id !== motion.id"
        :paths="(q.file_ids ?? []).map((file) => `/api/v1/staff/motions/${q.id}/files/${file}`)"
        words="附件"
      />
      <p v-if="own?.agree && !q.options?.length">同意 {{ votes(own.agree) }}；不同意 {{ votes(own.oppose) }}</p>
      <ul class="queue">
        <li v-for="(o, n) in q.options" :key="o.code">
          <span
            >{{ n + 1 }}. {{ o.label }} <span class="soft">{{ o.home }} {{ o.detail }}</span>
            {{ votes(own?.options?.[n]) }}</span
          >
          <span v-if="o.withdrawn" class="tag none">已退出</span>
          <button
            v-else-if="conducts"
            class="link"
            :aria-label="'登记退出：' + o.label"
            @click="leaving = { id: q.id, code: o.code, label: o.label }"
          >
            登记退出
          </button>
        </li>
      </ul>
    </details>
    <DeedDialog
      v-if="leaving"
      :title="`登记${leaving.label}退出？`"
      deed="登记退出"
      stay="取消"
      reason="退出原因（载入结果公告）"
      :run="withdraw"
      @close="leaving = undefined"
    >
      <p>退出后仍列在表决票上并照常计票，但不能当选或候补。登记后不能恢复。</p>
    </DeedDialog>
  </section>
</template>

<style scoped>
summary {
  padding: 3px 0;
}
.text {
  margin: 4px 0;
  white-space: pre-line;
}
</style>
