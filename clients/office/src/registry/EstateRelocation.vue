<script setup lang="ts">
import { computed, reactive } from 'vue'
import { api, want, type Schema } from '../api/client'
import { session } from '../api/session'
import EndingButton from '../endings/EndingButton.vue'
import type { EndingFields, Preview } from '../endings/endings'
import CommunityField from './CommunityField.vue'

// Renames an estate; the street can also move it to another community.
const props = defineProps<{ estate: Schema['RegistryEstate'] }>()
defineEmits<{ done: [] }>()

const mayMove = computed(() => session.member?.rights.includes('registry.move'))
const form = reactive({ name: '', area_code: '' })

function fill(): void {
  Object.assign(form, { name: props.estate.name, area_code: props.estate.area })
}

async function send(fields: EndingFields, dry_run: boolean): Promise<Preview> {
  const params = { path: { id: props.estate.id }, query: { dry_run } }
  // Only what was edited is sent, so that a page left open does not undo a colleague's change.
  const name = form.name === props.estate.name ? undefined : form.name
  const area_code = form.area_code === props.estate.area ? undefined : form.area_code
  const unchanged = { consequences: ['名称和所属社区均未改动，不作登记'] }
  if (name === undefined && area_code === undefined) return unchanged
  const answer = await want(api.PATCH('/api/v1/staff/estates/{id}', { params, body: { ...fields, name, area_code } }))
  return answer.ending ?? unchanged
}
</script>

<template>
  <EndingButton
    v-if="session.member?.rights.includes('registry.edit')"
    :words="mayMove ? '更名或调整社区' : '更名'"
    papers="依据材料（选填）"
    :send="send"
    @open="fill"
    @done="$emit('done')"
  >
    <label>小区名称<input v-model="form.name" required maxlength="60" /></label>
    <CommunityField v-if="mayMove" v-model="form.area_code" :present="estate.area" />
    <p class="w soft">所属社区由街道调整。已有业务的小区不能拆分、合并，也不能划到其他街道。</p>
  </EndingButton>
</template>
