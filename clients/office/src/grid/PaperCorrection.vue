<script setup lang="ts">
import { onMounted, ref } from 'vue'
import PaperForm, { type Entered } from '../papers/PaperForm.vue'
import ModalDialog from '../parts/ModalDialog.vue'

// Enters once more a paper that the second checker reads differently.
const props = defineProps<{ motionId: string; voterId: string }>()
const emit = defineEmits<{ close: []; entered: [warnings: string[]] }>()
const form = ref<InstanceType<typeof PaperForm>>()
onMounted(() => form.value?.correct(props.voterId))

function entered(paper: Entered) {
  emit('entered', paper.warnings)
  emit('close')
}
</script>

<template>
  <ModalDialog title="更正录入" @close="$emit('close')">
    <PaperForm ref="form" :motion-id="motionId" @entered="entered" @aside="$emit('close')" />
  </ModalDialog>
</template>
