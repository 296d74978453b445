<script setup lang="ts">
import { computed } from 'vue'
import { useAction } from '../api/action'
import { api, want, type Schema } from '../api/client'
import { tick } from '../checklist/checklist'
import ActionNote from '../parts/ActionNote.vue'
import { isPoll, type Motion } from '../polls/poll'
import { count } from '../words'

// What staff have said of papers that will not be typed: write-offs (核销), and that none came (没有纸质的).
// A colleague confirms these in an owners' vote, and anybody can withdraw them until the seal. A poll's second
// step says itself that none came.
const props = defineProps<{ motion: Motion }>()
const emit = defineEmits<{ changed: [] }>()
const { id } = props.motion

type Statement = Schema['StaffStatementBody'] & {
  words: string
  confirm: () => Promise<unknown>
  withdraw: () => Promise<unknown>
}

function describeWriteOff(writeOff: Schema['StaffWriteOffBody']): Statement {
  const params = { path: { id, write_off_id: writeOff.id } }
  return {
    ...writeOff,
    words: `核销 ${count(writeOff.sheets)} 张：${writeOff.reason}`,
    confirm: () => want(api.POST('/api/v1/staff/motions/{id}/write-offs/{write_off_id}/confirm', { params })),
    withdraw: () => want(api.DELETE('/api/v1/staff/motions/{id}/write-offs/{write_off_id}', { params })),
  }
}

const statements = computed((): Statement[] => {
  const { write_offs: writeOffs = [], none_came: noneCame } = props.motion
  const all = writeOffs.map(describeWriteOff)
  if (noneCame && !isPoll(props.motion)) {
    all.push({
      ...noneCame,
      words: '没有收回纸质票',
      confirm: () => tick(id, 'enter_papers'),
      withdraw: () => tick(id, 'enter_papers', { done: false }),
    })
  }
  return all
})

function describeState({ confirmed, own }: Statement): string {
  if (confirmed) return '已生效'
  return own ? '请同事登录确认' : '待确认'
}

const change = useAction(async (request: () => Promise<unknown>) => {
  try {
    await request()
  } finally {
    emit('changed') // a refusal means that a colleague has changed something
  }
})
</script>

<template>
  <div v-if="statements.length" class="statements" role="group" aria-label="核销和没有纸质的">
    <p v-for="(statement, i) in statements" :key="i" class="statement">
      <span class="tag" :class="statement.confirmed ? 'done' : 'wait'">{{ describeState(statement) }}</span>
      <span class="words">
        {{ statement.words }} <span class="soft">（{{ statement.by.name }}提出）</span>
      </span>
      <button
        v-if="!statement.confirmed && !statement.own"
        type="button"
        :disabled="change.busy.value"
        @click="change.run(statement.confirm)"
      >
        确认属实
      </button>
      <button type="button" class="link" :disabled="change.busy.value" @click="change.run(statement.withdraw)">
        撤回
      </button>
    </p>
    <ActionNote :refused="change.refused.value" />
  </div>
</template>

<style scoped>
.statements {
  display: grid;
  gap: 8px;
}
.statement {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 4px 12px;
}
.words {
  flex: 1 1 160px;
  overflow-wrap: anywhere;
}
</style>
