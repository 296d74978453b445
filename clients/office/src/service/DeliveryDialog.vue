<script setup lang="ts">
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import LoadState from '../parts/LoadState.vue'
import ModalDialog from '../parts/ModalDialog.vue'
import DeliveryButtons from './DeliveryButtons.vue'
import DeliveryList from './DeliveryList.vue'

// One voter's service, at the desk or on the grid worker's phone.
const props = defineProps<{ motionId: string; voterId: string; label: string; editable: boolean; atDoor?: boolean }>()
const emit = defineEmits<{ close: []; changed: [] }>()
const voter = { motionId: props.motionId, voterId: props.voterId }
const params = { path: { id: props.motionId, voter_id: props.voterId } }
const contacts = useQuery(() => want(api.GET('/api/v1/staff/motions/{id}/voters/{voter_id}/contacts', { params })))

function refresh() {
  void contacts.refresh()
  emit('changed')
}
</script>

<template>
  <ModalDialog :title="'送达记录：' + label" :class="{ touch: atDoor }" @close="$emit('close')">
    <slot name="before" />
    <LoadState :data="contacts.data.value" :failed="contacts.failed.value" @again="contacts.refresh">
      <DeliveryList v-bind="voter" :contacts="contacts.data.value!" :editable="editable" @changed="refresh" />
    </LoadState>
    <div v-if="editable" class="ways">
      <DeliveryButtons v-bind="voter" :label="label" :at-door="atDoor" @recorded="refresh" />
      <slot />
    </div>
    <slot v-if="contacts.data.value" name="after" :contacts="contacts.data.value" :refresh="refresh" />
    <p v-if="atDoor" class="hint">在这里登记后才算送达。没有信号时请先拍照，有信号后再登记。</p>
    <p class="ends"><button @click="$emit('close')">关闭</button></p>
  </ModalDialog>
</template>

<style scoped>
.ways {
  display: flex;
  flex-wrap: wrap;
  gap: 8px;
  margin-top: 12px;
}
.touch .ways {
  flex-direction: column;
}
.touch :deep(button) {
  min-height: 48px;
}
.touch :deep(label),
.touch :deep(input),
.touch :deep(.hint) {
  font-size: 16px;
}
</style>
