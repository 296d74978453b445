<script setup lang="ts">
import { ref, watch } from 'vue'
import type { Picture } from './pictures'

const props = defineProps<{ picture?: Picture; at: number; total: number }>()
defineEmits<{ choose: [] }>()
const zoom = ref(1)
const turns = ref(0)
watch(() => props.picture, () => (zoom.value = 1))

const enlarge = (by: number) => (zoom.value = Math.min(4, Math.max(1, zoom.value + by)))
const turn = () => (turns.value = (turns.value + 1) % 4)
defineExpose({ enlarge, turn })
</script>

<template>
  <section class="card flat">
    <div class="tabs">
      <span class="on">{{ picture ? `第 ${at + 1} 张，共 ${total} 张（本张 ${picture.pages.length} 页）` : total ? `${total} 张已全部处理` : '未选择照片' }}</span>
      <template v-if="picture">
        <button @click="enlarge(0.5)">放大 <span class="key-cap">+</span></button>
        <button @click="enlarge(-0.5)">缩小 <span class="key-cap">−</span></button>
        <button @click="turn">旋转 <span class="key-cap">R</span></button>
      </template>
      <button class="choose" @click="$emit('choose')">{{ total ? '更换文件' : '选择照片或 PDF' }}</button>
    </div>
    <div class="frame" tabindex="0" role="region" aria-label="纸质票">
      <template v-if="picture">
        <img v-for="(page, i) in picture.pages" :key="page.url" :src="page.url" :alt="`纸质票照片，第 ${i + 1} 页`" :style="{ transform: `rotate(${turns * 90}deg)`, width: zoom * 100 + '%' }" />
      </template>
      <div v-else class="empty">
        <p>可一次选择多张照片或扫描仪生成的多页 PDF，系统自动分页并按编号归并。</p>
        <p class="soft">没有照片的，可输入票面编号或使用扫码枪。</p>
        <p><button @click="$emit('choose')">选择照片或 PDF</button></p>
      </div>
    </div>
  </section>
</template>

<style scoped>
.tabs .on { padding: 3px 10px; border-radius: 12px; }
.choose { margin-left: auto; }
.frame { height: 600px; overflow: auto; }
img { display: block; }
img + img { border-top: 4px solid var(--line); }
.empty { padding: 0 20px; min-height: 100%; justify-items: center; text-align: center; }
@media (max-width: 960px) { .frame { height: 50vh; } }
</style>
