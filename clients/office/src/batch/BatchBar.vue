<script setup lang="ts">
import { computed, ref } from 'vue'
import LineIcon from '../parts/LineIcon.vue'
import MenuButton from '../parts/MenuButton.vue'
import { count } from '../words'
import type { Estate } from './batch'
import BatchDialog from './BatchDialog.vue'
import NoticeBatch from './NoticeBatch.vue'
import { newResultsBatch } from './notices'
import PrintBatch from './PrintBatch.vue'
import { PAPERS } from './printing'
import WillingnessBatch from './WillingnessBatch.vue'

// What can be done for the ticked estates at once. It stays in sight while the board scrolls.
const props = defineProps<{ estates: (Estate & { homes: number })[] }>()
const emit = defineEmits<{ clear: []; changed: [] }>()

const homes = computed((): number => props.estates.reduce((sum, estate) => sum + estate.homes, 0))
const asked = ref<'willingness' | 'notice' | 'results'>()
const results = newResultsBatch()

function close(): void {
  asked.value = undefined
  emit('changed')
}
</script>

<template>
  <section class="card batch-bar" aria-label="批量办理">
    <b>已选 {{ estates.length }} 个小区</b>
    <span class="soft">共 {{ count(homes) }} 户，各小区分别计票</span>
    <button class="link" @click="$emit('clear')">取消选择</button>
    <button class="go" @click="asked = 'willingness'"><LineIcon name="vote" /> 发起意愿征询</button>
    <button @click="asked = 'notice'"><LineIcon name="megaphone" /> 发通知</button>
    <button @click="asked = 'results'">公示结果</button>
    <MenuButton words="打印">
      <PrintBatch v-for="(_, paper) in PAPERS" :key="paper" :paper="paper" :estates="estates" @closed="close" />
    </MenuButton>
  </section>
  <WillingnessBatch v-if="asked === 'willingness'" :estates="estates" @close="close" />
  <NoticeBatch v-if="asked === 'notice'" :estates="estates" @close="close" />
  <BatchDialog
    v-if="asked === 'results'"
    title="公示表决结果"
    deed="公示"
    :estates="estates"
    :batch="results"
    @close="close"
  >
    <template #after="{ done }"><PrintBatch paper="posters" :estates="done" /></template>
  </BatchDialog>
</template>

<style scoped>
.batch-bar {
  position: sticky;
  bottom: 14px;
  z-index: 10;
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 8px 10px;
  margin-top: 14px;
  padding: 10px 14px 10px 20px;
  border-color: var(--brand);
  box-shadow: 0 4px 18px rgba(28, 38, 48, 0.16);
}
b {
  font-size: 16px;
}
.go {
  margin-left: auto;
}
.batch-bar :deep(.entries) {
  top: auto;
  bottom: calc(100% + 4px);
}
</style>
