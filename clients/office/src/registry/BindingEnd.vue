<script setup lang="ts">
import { ref } from 'vue'
import codes from '../../../words.json'
import { api, want } from '../api/client'
import EndingButton from '../endings/EndingButton.vue'
import type { Ending, EndingFields } from '../endings/endings'

const props = defineProps<{ binding: { id: string; name_masked: string; phone_masked: string } }>()
const CAUSES = codes.binding_cause
const cause = ref<keyof typeof CAUSES | ''>('')

function send(fields: EndingFields, dry_run: boolean): Promise<Ending> {
  const params = { path: { id: props.binding.id }, query: { dry_run } }
  return want(
    api.POST('/api/v1/staff/bindings/{id}/end', { params, body: { ...fields, cause: cause.value || undefined } }),
  )
}
</script>

<template>
  <EndingButton
    class="link"
    words="解除绑定"
    :title="`解除绑定 ${binding.name_masked} ${binding.phone_masked}`"
    papers="证明材料（选填）"
    :send="send"
    @open="cause = ''"
  >
    <label class="w">
      事由
      <select v-model="cause" required>
        <option value="" disabled>请选择</option>
        <option v-for="(words, code) in CAUSES" :key="code" :value="code">{{ words }}</option>
      </select>
    </label>
    <p class="hint w">选择“账号不是本人的”，该账号投的票、签的字交街道处理；其他事由下仍然有效。</p>
  </EndingButton>
</template>
