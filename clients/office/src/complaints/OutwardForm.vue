<script setup lang="ts">
import { reactive, ref } from 'vue'
import { useAction } from '../api/action'
import { api, want } from '../api/client'
import ActionNote from '../parts/ActionNote.vue'
import { dayAndTime } from '../words'
import OutwardFields from './OutwardFields.vue'
import type { Report } from './steps'

// The street edits what others read of a hidden reporter, and passes on (转交) what is held.
const props = defineProps<{ report: Report }>()
const emit = defineEmits<{ passed: []; close: [] }>()
const shown = props.report
// While later words wait, the form asks about those alone.
const isOnlyAdditions = !!shown.to_pass_on && !shown.report_held
const additions = (shown.outward_additions ?? []).filter((addition) => addition.held || !isOnlyAdditions)
const text = ref(shown.outward_text)
const place = ref(shown.outward_place)
const texts = reactive(additions.map((addition) => addition.outward_text))

const findStep = (id: string): Report['steps'][number] | undefined => shown.steps.find((step) => step.id === id)

/** Only an edit is sent, so that a page that was opened earlier does not undo a colleague's. */
const ifEdited = (typed?: string, before?: string): string | undefined => (typed === before ? undefined : typed)

const pass = useAction(async () => {
  const body = {
    outward_text: ifEdited(text.value, shown.outward_text),
    outward_place: ifEdited(place.value, shown.outward_place),
    additions: additions.map((addition, i) => ({
      step_id: addition.step_id,
      outward_text: ifEdited(texts[i], addition.outward_text),
    })),
  }
  await want(api.POST('/api/v1/staff/complaints/{id}/pass-on', { params: { path: { id: shown.id } }, body }))
  emit('passed')
})
</script>

<template>
  <form class="outward-form" @submit.prevent="pass.run()">
    <p v-if="shown.to_pass_on">
      <b>保密件：居民的话只有街道看得到。</b>请删去能认出本人的内容（例如家人的姓名），再转交办理单位。
    </p>
    <OutwardFields v-if="!isOnlyAdditions" v-model:text="text" v-model:place="place" :is-secret="shown.secret" />
    <template v-for="(addition, i) in additions" :key="addition.step_id">
      <p class="said">
        居民 {{ dayAndTime(findStep(addition.step_id)!.at) }} 的原话：{{ findStep(addition.step_id)!.text }}
      </p>
      <label>
        {{ addition.held ? '转交的话' : '对外的话' }}
        <textarea v-model="texts[i]" rows="2" required maxlength="2000" />
      </label>
    </template>
    <ActionNote :refused="pass.refused.value" />
    <p class="ends">
      <button v-if="!shown.to_pass_on" type="button" @click="$emit('close')">返回</button>
      <button class="go" :disabled="pass.busy.value">
        {{ shown.report_held || additions.some((addition) => addition.held) ? '转交' : '保存' }}
      </button>
    </p>
  </form>
</template>

<style scoped>
.outward-form {
  display: grid;
  gap: 10px;
  margin-bottom: 12px;
  padding: 12px 16px;
  border-radius: var(--radius);
  background: var(--wait-soft);
}
.said {
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
</style>
