<script setup lang="ts">
import { nextTick, onUnmounted, watch } from 'vue'
import { useRoute } from 'vue-router'
import { useAction } from '../api/action'
import { Refusal } from '../api/refusal'
import ConflictNote from '../drafts/ConflictNote.vue'
import KeptNote from '../drafts/KeptNote.vue'
import type { OpenEdit } from '../drafts/useEdit'
import { useKept } from '../drafts/useKept'
import { CONFLICT_OPEN } from '../drafts/versions'
import ActionNote from './ActionNote.vue'
import ModalDialog from './ModalDialog.vue'

// A form over the page. It closes when the server has taken it; until then
// everything typed stays.
const props = defineProps<{
  title: string
  deed: string
  stays?: boolean // another form follows
  run: () => Promise<unknown>
  edit?: OpenEdit // of a form that changes a stored record
  keep?: object // of a long form: its refs and reactive objects, which then outlast closing and reloading
  keepFor?: string // the row that it is about, where a page has several
}>()
const emit = defineEmits<{ close: [] }>()

const dialog = { page: useRoute().path, title: props.title.split(/[ ：]/)[0]! } // the rest may name a person
const name = [dialog.page, dialog.title, props.keepFor].join(' ')
const kept = props.keep && useKept(name, props.keep, { dialog, isOfRecord: !!props.edit })
kept?.open()
props.edit?.keepIn(kept)
let isClosed = false
onUnmounted(() => (isClosed = true))

const act = useAction(async () => {
  if (kept?.conflicts.length) throw new Refusal(409, '', CONFLICT_OPEN)
  await props.run()
  if (props.stays) await nextTick()
  else emit('close')
  if (!props.stays || isClosed) kept?.finish()
})
// A choice answers the refusal that asked for it.
watch(() => props.edit?.conflicts, () => (act.refused.value = undefined))
</script>

<template>
  <ModalDialog :title="title" @close="$emit('close')">
    <form :key="kept?.turn" class="form" @submit.prevent="act.run()">
      <slot />
      <KeptNote v-if="kept" class="first" :kept="kept" :wording="edit?.wording" />
      <ConflictNote v-if="edit" :edit="edit" />
      <ActionNote class="w" :refused="act.refused.value" />
      <p class="w ends"><button type="button" @click="$emit('close')">返回</button><button class="go" :disabled="act.busy.value">{{ deed }}</button></p>
    </form>
  </ModalDialog>
</template>

<style scoped>
.first { order: -1; } /* shown first, while the focus begins in the first field */
</style>
