<script setup lang="ts">
import { onUnmounted, shallowRef } from 'vue'
import ModalDialog from '../parts/ModalDialog.vue'
import PaperForm, { type Entered } from '../papers/PaperForm.vue'
import { releasePictures, takePicture, type Picture } from '../papers/pictures'

// A signed paper photographed at the door: its code is read from the picture.
const emit = defineEmits<{ close: []; entered: [warnings: string[]] }>()
const picture = shallowRef<Picture>()

async function taken(event: Event) {
  const [file] = (event.target as HTMLInputElement).files ?? []
  if (file) picture.value = await takePicture(file)
}
function entered(paper: Entered) {
  emit('entered', paper.warnings)
  emit('close')
}
onUnmounted(() => picture.value && releasePictures([picture.value]))
</script>

<template>
  <ModalDialog title="拍照录入" @close="$emit('close')">
    <PaperForm v-if="picture" :picture="picture" @entered="entered" @aside="$emit('close')" />
    <template v-else>
      <label class="button go">拍照<input type="file" accept="image/*" capture="environment" @change="taken" /></label>
      <p class="ends"><button @click="$emit('close')">关闭</button></p>
    </template>
  </ModalDialog>
</template>

<style scoped>
.button { padding: 16px; font-size: 20px; }
</style>
