<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../api/action'
import { api, want, type Schema } from '../api/client'
import ActionNote from '../parts/ActionNote.vue'
import { count } from '../words'

// Stores what was just checked. A list that would change the owners of most
// homes of an estate is stored only with a reason.
const props = defineProps<{ report: Schema['StaffReportBody']; overruled: string[]; openQuestion: string }>()
const emit = defineEmits<{ stored: [homes: number, done: Schema['StaffReportBody']] }>()
const reason = ref('')
const homes = computed(() => props.report.valid + props.report.incomplete - props.report.changes.skipped)
const duplicates = computed(() => props.report.duplicates?.reduce((sum, d) => sum + d.homes, 0) ?? 0)
const listed = computed(() => props.report.estates.flatMap((e) => e.homes ?? []))
const idsOf = (kind: string) => listed.value.filter((h) => h.kind === kind).map((h) => h.property_id!)
const overrule = computed(() => idsOf('kept').filter((id) => props.overruled.includes(id)))
const kept = computed(() => props.report.changes.kept - overrule.value.length)
const updated = computed(() => {
  const anyway = new Set(idsOf('updated'))
  return props.report.changes.updated + overrule.value.filter((id) => !anyway.has(id)).length
})
const doubts = computed(() => props.report.errors.filter((e) => e.code === 'roster_replaces_estate'))
const replaces = computed(() => store.refused.value?.code === 'roster_replaces_estate' || doubts.value.length > 0)

const store = useAction(async () => {
  const body = { accept_valid: true, overrule: overrule.value, ...(replaces.value && { replace: true, reason: reason.value.trim() }) }
  const done = await want(api.POST('/api/v1/staff/roster-imports/{id}/apply', { params: { path: { id: props.report.id } }, body }))
  emit('stored', homes.value, done)
})
</script>

<template>
  <section class="card">
    <p v-if="openQuestion">{{ openQuestion }}</p>
    <template v-else-if="homes">
      <p><b>新增 {{ count(report.changes.created) }} 户，变更 {{ count(updated) }} 户{{ report.changes.removed ? `，删除 ${count(report.changes.removed)} 户` : '' }}。</b></p>
      <p v-if="report.changes.missing">表格里没有的 {{ count(report.changes.missing) }} 户仍然保留。</p>
      <p v-if="kept">{{ count(kept) }} 户保留手工登记的内容。</p>
      <p v-if="overrule.length" class="late">{{ count(overrule.length) }} 户手工登记的内容将被表格覆盖。</p>
      <p v-if="report.changes.skipped">{{ count(report.changes.skipped) }} 行不导入，原因见左边。</p>
      <p v-for="c in report.roll_corrections" :key="c.motion_id" class="told">{{ c.message }}。</p>
      <p v-if="report.incomplete">待补的 {{ count(report.incomplete) }} 户也算在表决总数里。业主表决发布前，要把面积补齐。</p>
    </template>
    <p v-else>没有读到可以存入的房屋。</p>
    <form @submit.prevent="store.run">
      <template v-if="replaces">
        <p v-for="doubt in doubts" :key="doubt.message" class="late">{{ doubt.message }}。</p>
        <p v-if="!doubts.length" class="late">这份名册会改掉小区里大多数房屋的产权人，或者让房屋多出近一倍。</p>
        <ul v-for="e in report.estates" :key="e.name" class="hint"><li v-for="change in e.largest_changes" :key="change">{{ change }}</li></ul>
        <label>确实要换，写明原因<input v-model="reason" required maxlength="500" placeholder="例如：按不动产登记重新核对过" /></label>
      </template>
      <label v-if="duplicates" class="confirm late"><input type="checkbox" required />已核实：可能重复的 {{ count(duplicates) }} 户是另外的房屋</label>
      <button class="go" :disabled="store.busy.value || !homes || !!openQuestion">
        {{ store.busy.value ? '正在存入…' : `存入 ${count(homes)} 户${report.incomplete ? '，待补的以后补' : ''}` }}
      </button>
      <slot />
      <ActionNote :refused="store.refused.value" />
    </form>
  </section>
</template>

<style scoped>
form { margin-top: 12px; display: grid; gap: 8px; }
.confirm { display: flex; align-items: center; gap: 8px; }
.confirm input { width: auto; }
</style>
