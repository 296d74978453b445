<script setup lang="ts">
import { computed, reactive } from 'vue'
import { api, want } from '../api/client'
import FormButton from '../parts/FormButton.vue'
import { isPoll, paperOf, type Motion } from '../polls/poll'
import { countMatter } from './matters'

// Writes off (核销) logged papers that cannot be typed.
const props = defineProps<{ motion: Motion }>()
const emit = defineEmits<{ changed: [] }>()
const form = reactive({ sheets: '' as number | '', reason: '' })

const left = computed((): number => {
  const pending = props.motion.write_offs?.filter((writeOff) => !writeOff.confirmed) ?? []
  return pending.reduce((rest, writeOff) => rest - writeOff.sheets, countMatter(props.motion, 'papers_unentered'))
})

async function writeOff(): Promise<void> {
  const body = { sheets: Number(form.sheets), reason: form.reason.trim() }
  await want(api.POST('/api/v1/staff/motions/{id}/write-offs', { params: { path: { id: props.motion.id } }, body }))
  emit('changed')
}
</script>

<template>
  <FormButton
    v-if="left > 0"
    class="link"
    words="有的无法录入"
    :title="'核销无法录入的' + paperOf(motion)"
    deed="核销"
    :run="writeOff"
    @open="Object.assign(form, { sheets: '', reason: '' })"
  >
    <p class="w">登记了但遗失、损毁或认不出是哪一户的，可以核销。核销的不计入结果，收票登记不变。</p>
    <label>
      张数（最多 {{ left }} 张）<input v-model.number="form.sheets" type="number" required min="1" :max="left" />
    </label>
    <label class="w">理由<input v-model="form.reason" required maxlength="200" /></label>
    <p class="w hint">
      张数和理由会印在结果上，请不要写姓名。{{ isPoll(motion) ? '' : '须由一名同事登录确认。' }}出结果前可以撤回。
    </p>
  </FormButton>
</template>
