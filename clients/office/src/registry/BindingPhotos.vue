<script setup lang="ts">
import { ref } from 'vue'
import { linkTo } from '../api/files'
import { useQuery } from '../api/query'
import LineIcon from '../parts/LineIcon.vue'
import LoadState from '../parts/LoadState.vue'
import ModalDialog from '../parts/ModalDialog.vue'

// An applicant's photos. They open in the page, because a tab of its own would save a copy that nobody erases.
const props = defineProps<{ bindingId: string; fileIds: string[] }>()
const { data, failed, refresh } = useQuery(() =>
  Promise.all(props.fileIds.map((id) => linkTo(`/api/v1/staff/bindings/${props.bindingId}/files/${id}`))),
)
const isEnlarged = ref(false)

async function enlarge(): Promise<void> {
  await refresh() // the links last only some minutes
  isEnlarged.value = true
}
</script>

<template>
  <figure>
    <LoadState :data="data" :failed="failed" @again="refresh">
      <img class="small" :src="data![0]" alt="申请人附的照片" />
    </LoadState>
    <figcaption>
      <small class="soft">申请人附 {{ fileIds.length }} 张</small>
      <button class="link" @click="enlarge"><LineIcon name="zoom-in" /> 看大图</button>
    </figcaption>
    <ModalDialog v-if="isEnlarged" class="enlarged" title="申请人附的照片" @close="isEnlarged = false">
      <p class="n"><button @click="isEnlarged = false">关闭</button></p>
      <img v-for="(url, i) in data" :key="url" :src="url" :alt="`第 ${i + 1} 张`" />
    </ModalDialog>
  </figure>
</template>

<style scoped>
figure {
  flex: 0 0 190px;
  margin: 0;
  overflow: hidden;
  border: 1px solid var(--line);
  border-radius: 8px;
}
.small {
  display: block;
  width: 188px;
  height: 196px;
  background: var(--track);
  object-fit: contain;
}
figcaption {
  display: flex;
  align-items: baseline;
  justify-content: space-between;
  padding: 7px 10px;
}
dialog.enlarged {
  width: min(1000px, calc(100vw - 40px));
}
.enlarged img {
  width: 100%;
  margin-top: 8px;
}
</style>
