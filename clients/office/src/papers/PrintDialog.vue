<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { api, want, type Schema } from '../api/client'
import { saveBlob } from '../api/files'
import { useQuery } from '../api/query'
import ActionNote from '../parts/ActionNote.vue'
import FormDialog from '../parts/FormDialog.vue'
import ProgressLine from '../parts/ProgressLine.vue'
import { isPoll, paperOf } from '../polls/poll'
import UnreleasedNote from '../system/UnreleasedNote.vue'
import { count } from '../words'
import { downloadPapers, type PrintScope } from './printPapers'

// Prints the ballot papers of a vote: all, those of a building or a stairwell, or the lost one of a home.
const props = defineProps<{ motion: Schema['StaffMotionBody']; home?: Schema['DoorsHome'] }>()
defineEmits<{ close: [] }>()
const path = { id: props.motion.id }
const paper = paperOf(props.motion)
const building = ref('')
const unit = ref('')
watch(building, () => (unit.value = ''))

const plan = useQuery(async () => {
  const query = building.value ? { building: building.value } : {}
  return props.home ? null : want(api.GET('/api/v1/staff/motions/{id}/doors', { params: { path, query } }))
})
const buildings = computed(() => plan.data.value?.buildings.filter(Boolean) ?? [])
const units = computed(() => (building.value && plan.data.value?.units.map((u) => u.unit).filter(Boolean)) || [])
const scope = computed<PrintScope>(() =>
  props.home
    ? { voter_id: props.home.voter_id }
    : { building: building.value || undefined, unit: unit.value || undefined },
)
const check = useQuery(() =>
  want(api.GET('/api/v1/staff/motions/{id}/print-check', { params: { path, query: scope.value } })),
)
const total = computed(() => check.data.value?.papers ?? 0)
const contents = computed((): string => {
  const papers = `${paper} ${count(total.value)} 份`
  if (check.data.value?.half_page) return `${papers}，每份半页，请沿虚线裁开。`
  return isPoll(props.motion) ? `${papers}。` : `内有${papers}和各单元的签名表。`
})
const done = ref<number>()

async function print() {
  const name = `${props.motion.title}${props.home?.label ?? building.value + unit.value}${paper}.pdf`
  done.value = 0
  try {
    saveBlob(await downloadPapers(props.motion.id, scope.value, (papers) => (done.value = papers)), name)
  } finally {
    done.value = undefined
  }
}
</script>

<template>
  <FormDialog
    :title="home ? `补打${paper}：${home.label}` : '打印' + paper"
    deed="生成 PDF"
    :run="print"
    @close="$emit('close')"
  >
    <template v-if="!home">
      <label
        >楼栋
        <select v-model="building" :disabled="done !== undefined">
          <option value="">全部楼栋</option>
          <option v-for="name in buildings" :key="name">{{ name }}</option>
        </select>
      </label>
      <label
        >单元
        <select v-model="unit" :disabled="!building || done !== undefined">
          <option value="">全部单元</option>
          <option v-for="name in units" :key="name">{{ name }}</option>
        </select>
      </label>
    </template>
    <ActionNote class="w" :refused="check.failed.value ?? plan.failed.value" />
    <p v-if="total && !check.loading.value" class="w">
      共 {{ count(check.data.value!.pages) }} 张 A4 纸，单面打印。{{ contents }}补打的{{
        paper
      }}编号不同，原来的仍可录入，每户只计一份。
    </p>
    <UnreleasedNote in-dialog />
    <p v-for="warning in check.data.value?.warnings" :key="warning.message" class="told w">{{ warning.message }}</p>
    <ProgressLine
      v-if="done !== undefined"
      class="w"
      :label="`已生成 ${done} / ${total} 份`"
      :done="done"
      :total="total"
    />
  </FormDialog>
</template>
