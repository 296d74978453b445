<script setup lang="ts">
import { reactive, ref, shallowRef } from 'vue'
import { useAction } from '../api/action'
import { api, want } from '../api/client'
import EndingButton from '../endings/EndingButton.vue'
import type { Ending, EndingFields } from '../endings/endings'
import ActionNote from '../parts/ActionNote.vue'

// The buttons that renumber a building or stairwell, or retire the estate.
const props = defineProps<{ id: string; name: string }>()

const PAGE_SIZE = 200
const places = shallowRef<{ id: string; level: 'buildings' | 'units'; label: string }[]>([])
const form = reactive({ id: '', label: '' })
const cause = ref<'duplicate' | 'demolished'>()

const loadPlaces = useAction(async () => {
  Object.assign(form, { id: '', label: '' })
  const found: typeof places.value = []
  for (const level of ['buildings', 'units'] as const) {
    for (let page = 1, more = true; more; page++) {
      const params = { path: { id: props.id }, query: { page, page_size: PAGE_SIZE } }
      const { items, total } =
        level === 'units'
          ? await want(api.GET('/api/v1/staff/estates/{id}/units', { params }))
          : await want(api.GET('/api/v1/staff/estates/{id}/buildings', { params }))
      found.push(...items.map((p) => ({ id: p.id, level, label: p.building + ('unit' in p ? p.unit : '（整栋）') })))
      more = page * PAGE_SIZE < total
    }
  }
  places.value = found
})

function renumber(fields: EndingFields, dry_run: boolean): Promise<Ending> {
  const request = { params: { path: { id: form.id }, query: { dry_run } }, body: { ...fields, label: form.label } }
  return places.value.find((p) => p.id === form.id)?.level === 'units'
    ? want(api.POST('/api/v1/staff/units/{id}/renumber', request))
    : want(api.POST('/api/v1/staff/buildings/{id}/renumber', request))
}

function retire(fields: EndingFields, dry_run: boolean): Promise<Ending> {
  const params = { path: { id: props.id }, query: { dry_run } }
  return want(api.POST('/api/v1/staff/estates/{id}/retire', { params, body: { ...fields, cause: cause.value! } }))
}
</script>

<template>
  <EndingButton words="更改楼栋或单元号" papers="证明材料（选填）" :send="renumber" @open="loadPlaces.run()">
    <label>
      原编号
      <select v-model="form.id" required>
        <option value="" disabled>请选择</option>
        <option v-for="p in places" :key="p.id" :value="p.id">{{ p.label }}</option>
      </select>
    </label>
    <label>新编号<input v-model="form.label" required maxlength="60" placeholder="例如：5栋，或 3单元" /></label>
    <ActionNote :refused="loadPlaces.refused.value" />
  </EndingButton>
  <EndingButton words="注销小区" :title="'注销小区：' + name" papers="证明材料（选填）" :send="retire">
    <label>
      事由
      <select v-model="cause" required>
        <option value="duplicate">重复登记</option>
        <option value="demolished">已拆除</option>
      </select>
    </label>
  </EndingButton>
</template>
