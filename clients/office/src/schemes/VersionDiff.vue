<script setup lang="ts">
import { computed } from 'vue'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import LoadState from '../parts/LoadState.vue'
import ModalDialog from '../parts/ModalDialog.vue'
import { CODES, yuan } from '../words'
import { describeEstimate } from './estimate'
import { SOURCES, STATES } from './scheme'

// What a version of a scheme says otherwise than the one before.
type Line = Schema['SchemeBody']['contents'][number]
const props = defineProps<{ id: string; version: number }>()
defineEmits<{ close: [] }>()
const diff = useQuery(() =>
  want(
    api.GET('/api/v1/staff/schemes/{id}/versions/{n}/diff', {
      params: { path: { id: props.id, n: `${props.version}` } },
    }),
  ),
)
function describe(line?: Line | null) {
  if (!line) return ''
  const quantity = line.quantity_hundredths && `${line.quantity_hundredths / 100} ${line.unit}`
  const estimate = (line.state === 'planned' || line.estimate_fen) && describeEstimate(line.estimate_fen)
  return [STATES[line.state], quantity, estimate, line.note].filter(Boolean).join('，')
}
const rows = computed(() => {
  const d = diff.data.value
  if (!d) return []
  return [
    ...d.text.map((t) => [CODES.scheme_field[t.field], t.before, t.after]),
    ...d.contents.map((c) => [(c.after ?? c.before)?.name, describe(c.before), describe(c.after)]),
    ...d.funds.map((f) => [SOURCES[f.source], yuan(f.before_fen) + ' 元', yuan(f.after_fen) + ' 元']),
    ...d.drawings_removed.map((drawing) => ['图纸', drawing.title, '']),
    ...d.drawings_added.map((drawing) => ['图纸', '', drawing.title]),
    ['概算合计', describeEstimate(d.estimate_before_fen), describeEstimate(d.estimate_after_fen)],
  ]
})
</script>

<template>
  <ModalDialog title="版本对比" @close="$emit('close')">
    <LoadState :data="diff.data.value" :failed="diff.failed.value" @again="diff.refresh">
      <table class="t tight">
        <thead>
          <tr>
            <th>项目</th>
            <th>第 {{ diff.data.value!.from }} 版</th>
            <th>第 {{ version }} 版</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="(row, i) in rows" :key="i">
            <td v-for="(cell, j) in row" :key="j">{{ cell || '无' }}</td>
          </tr>
        </tbody>
      </table>
    </LoadState>
    <p class="ends"><button @click="$emit('close')">关闭</button></p>
  </ModalDialog>
</template>
