<script setup lang="ts">
import { onScopeDispose, ref } from 'vue'
import { useAction } from '../api/action'
import { api, want, type Schema } from '../api/client'
import ActionNote from '../parts/ActionNote.vue'
import { day } from '../words'

const props = defineProps<{ check: Schema['StaffCheckBody'] }>()
const emit = defineEmits<{ judged: [] }>()
const params = { path: { id: props.check.id } }
const reason = ref('')
const picture = ref('')

if (props.check.kind === 'picture') {
  const call = want(api.GET('/api/v1/staff/content-checks/{id}/picture', { params, parseAs: 'blob' }))
  call.then((blob) => (picture.value = URL.createObjectURL(blob as unknown as Blob)), () => {})
}
onScopeDispose(() => URL.revokeObjectURL(picture.value))

const judge = useAction(async (pass: boolean) => {
  if (pass) await want(api.POST('/api/v1/staff/content-checks/{id}/pass', { params }))
  else await want(api.POST('/api/v1/staff/content-checks/{id}/refuse', { params, body: { reason: reason.value.trim() } }))
  emit('judged')
})
</script>

<template>
  <form class="row" @submit.prevent="judge.run(false)">
    <div><img v-if="picture" :src="picture" alt="居民上传的图片" /><p>{{ check.text }}</p><small class="soft">{{ day(check.at) }}</small></div>
    <input v-model="reason" class="in" required maxlength="200" aria-label="不通过的原因，写的人会看到" placeholder="不通过的原因" />
    <button :disabled="judge.busy.value">不通过</button>
    <button type="button" class="go" :disabled="judge.busy.value" @click="judge.run(true)">通过</button>
    <ActionNote class="all" :refused="judge.refused.value" />
  </form>
</template>

<style scoped>
.row { display: grid; grid-template-columns: 1fr 240px auto auto; gap: 8px; align-items: center; padding: 10px 0; border-top: 1px solid var(--line); }
.row:first-of-type { border-top: 0; }
.in { margin: 0; }
img { max-width: 320px; max-height: 240px; }
.all { grid-column: 1 / -1; }
@media screen and (max-width: 600px) {
  .row { grid-template-columns: minmax(0, 1fr) auto auto; }
  .row > div { grid-column: 1 / -1; }
}
</style>
