<script setup lang="ts">
import { ref } from 'vue'
import codes from '../../../words.json'
import { api, want } from '../api/client'
import EndingButton from '../endings/EndingButton.vue'
import type { Ending, EndingFields } from '../endings/endings'

const props = defineProps<{ id: string }>()

const CAUSES = codes.stop_cause
const cause = ref<keyof typeof CAUSES | ''>('')

function send(fields: EndingFields, dry_run: boolean): Promise<Ending> {
  const params = { path: { id: props.id }, query: { dry_run } }
  const body = { ...fields, cause: cause.value || undefined }
  return want(api.POST('/api/v1/staff/projects/{id}/stop', { params, body }))
}
</script>

<template>
  <EndingButton words="终止项目" day="终止日期" papers="依据材料（选填）" :send="send" @open="cause = ''">
    <label>
      事由（告知居民）
      <select v-model="cause">
        <option v-for="(words, code) in CAUSES" :key="code" :value="code">{{ words }}</option>
        <option value="">其他</option>
      </select>
    </label>
  </EndingButton>
</template>
