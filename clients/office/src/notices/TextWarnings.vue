<script setup lang="ts">
import { computed, onScopeDispose, ref, watch } from 'vue'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import OwnerPhones from './OwnerPhones.vue'

// What of a notice will not reach its reader as it was meant, checked while it is typed.
const props = defineProps<{
  title: string
  body: string
  from?: string
  until?: string
  days?: number
  isTimeTold?: boolean
  agreed?: string[] | null // the owners' mobile numbers whose holders agree to their publication
  asksConsent?: boolean // each such number gets a tick
}>()
// tidied: the text as it will be stored, where pasted rows have become a table.
const emit = defineEmits<{ tidied: [body: string]; 'update:agreed': [phones: string[]] }>()
const PAUSE = 300 // milliseconds after the last key

const text = ref({ ...props })
let timer = 0
watch(props, () => {
  clearTimeout(timer)
  timer = window.setTimeout(() => (text.value = { ...props }), PAUSE)
})
onScopeDispose(() => clearTimeout(timer))

const found = useQuery(async () => {
  const { title, body: words, from, until, days, agreed } = text.value
  const body = {
    title,
    body: words,
    from,
    until,
    publicity_days: days || undefined,
    agreed_phones: agreed ?? undefined,
  }
  if (!body.title && !body.body) return []
  const checked = await want(api.POST('/api/v1/staff/notice-checks', { body }))
  if (checked.body !== body.body && body.body === props.body) emit('tidied', checked.body)
  return checked.warnings
})

// The editor itself shows what a text repeats, with a button that removes it.
const warnings = computed(() =>
  (found.data.value ?? []).filter(
    ({ code }) => !code.startsWith('repeats_') && !(code === 'time_differs' && props.isTimeTold),
  ),
)
</script>

<template>
  <div v-if="warnings.length" class="warnings" role="status">
    <template v-for="warning in warnings" :key="warning.code">
      <OwnerPhones
        v-if="warning.phones && asksConsent"
        :model-value="agreed ?? []"
        :phones="warning.phones"
        @update:model-value="emit('update:agreed', $event)"
      />
      <p v-else class="told">{{ warning.message }}</p>
    </template>
  </div>
</template>

<style scoped>
.warnings {
  margin-bottom: 14px;
}
</style>
