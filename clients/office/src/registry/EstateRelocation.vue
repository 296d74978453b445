<script setup lang="ts">
import { computed, ref } from 'vue'
import { want, type Schema } from '../api/client'
import { session } from '../api/session'
import { useEdit } from '../drafts/useEdit'
import EndingButton from '../endings/EndingButton.vue'
import type { EndingFields, Preview } from '../endings/endings'
import CommunityField from './CommunityField.vue'

// Renames an estate; the street can also move it to another community.
const props = defineProps<{ estate: Schema['RegistryEstate'] }>()
defineEmits<{ done: [] }>()

const mayMove = computed(() => session.member?.rights.includes('registry.move'))
const community = ref<InstanceType<typeof CommunityField>>()
const edit = useEdit(
  () => props.estate,
  ({ name, area }) => ({ name, area_code: mayMove.value ? area : '' }),
  {
    labels: { name: '小区名称', area_code: '所属社区' },
    values: { area_code: (code: string): string => community.value?.nameArea(code) ?? '其他社区' },
    others: (estate) => ({ 所属社区: estate.community, 建成年份: estate.built_year, 改造验收日期: estate.accepted_on }),
  },
)
const { form } = edit

async function send(fields: EndingFields, dry_run: boolean): Promise<Preview> {
  const params = { path: { id: props.estate.id }, query: { dry_run } }
  const name = form.name === edit.record.name ? undefined : form.name
  const area_code = mayMove.value && form.area_code !== edit.record.area ? form.area_code : undefined
  const unchanged = { consequences: ['名称和所属社区均未改动，不作登记'] }
  if (name === undefined && area_code === undefined) return unchanged
  const answer = await want(edit.PATCH('/api/v1/staff/estates/{id}', { params, body: { ...fields, name, area_code } }))
  return answer.ending ?? unchanged
}
</script>

<template>
  <EndingButton
    v-if="session.member?.rights.includes('registry.edit')"
    :words="mayMove ? '更名或调整社区' : '更名'"
    papers="依据材料（选填）"
    :send="send"
    :edit="edit"
    @done="$emit('done')"
  >
    <label>小区名称<input v-model="form.name" required maxlength="60" /></label>
    <CommunityField v-if="mayMove" ref="community" v-model="form.area_code" :present="estate.area" />
    <p class="w soft">所属社区由街道调整。已有业务的小区不能拆分、合并，也不能划到其他街道。</p>
  </EndingButton>
</template>
