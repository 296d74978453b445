<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '../api/action'
import { api, want } from '../api/client'
import type { Tally } from '../motions/tally'
import ActionNote from '../parts/ActionNote.vue'
import DateField from '../parts/DateField.vue'
import LineIcon from '../parts/LineIcon.vue'
import { count } from '../words'
import { EXTENSION_REASON, proposeClose, type Motion } from './poll'

// Extends a closed poll that lacks its quorum. Its button is grey where something else should be done first.
const props = defineProps<{ motion: Motion; tally: Tally; isQuiet?: boolean }>()
const emit = defineEmits<{ extended: [] }>()
const params = { path: { id: props.motion.id } }
const until = ref(proposeClose(props.motion))
const reason = ref(EXTENSION_REASON)

const extend = useAction(async () => {
  const body = { closes_at: until.value, reason: reason.value.trim() }
  await want(api.POST('/api/v1/staff/motions/{id}/extend', { params, body }))
  emit('extended')
})
</script>

<template>
  <form @submit.prevent="extend.run">
    <h3>再等几天</h3>
    <p class="soft">
      已参与的 {{ count(tally.participating.heads) }} 户仍然有效，<br />其余
      {{ count(tally.roll.heads - tally.participating.heads) }} 户可以接着答。
    </p>
    <DateField v-model="until" time required label="延长到" />
    <label class="reason">原因（向居民公布）<input v-model="reason" required maxlength="200" /></label>
    <ActionNote :refused="extend.refused.value" />
    <button class="deed" :class="{ go: !isQuiet }" :disabled="extend.busy.value">
      <LineIcon name="calendar-plus" /> 延长
    </button>
  </form>
</template>

<style scoped>
h3 {
  font-size: 19px;
}
.reason {
  margin-bottom: 6px;
}
.deed {
  margin-top: auto;
  padding: 9px 14px;
  font-size: 15px;
}
</style>
