<script setup lang="ts">
import { computed, ref, type Reactive } from 'vue'
import ActionNote from '../parts/ActionNote.vue'
import ProgressLine from '../parts/ProgressLine.vue'
import PaperView from './PaperView.vue'
import type { Picture } from './pictures'
import type { usePile } from './usePile'

// The pile of photos or scans beside the typing. `picture` is the one that belongs to the paper in the form.
const props = defineProps<{ pile: Reactive<ReturnType<typeof usePile>>; picture?: Picture; band: string }>()
const chooser = ref<HTMLInputElement>()

function choose(event: Event): void {
  const input = event.target as HTMLInputElement
  const files = Array.from(input.files ?? [])
  input.value = ''
  if (files.length) void props.pile.choose.run(files)
}

const summary = computed((): string => {
  const { sorted, total } = props.pile
  if (!sorted) return total ? '已恢复上次未录完的一批。' : ''
  const pages = sorted.pictures.flatMap((picture) => picture.pages).length
  const uncoded = sorted.pictures.filter((picture) => !picture.code).length
  const withoutCode = uncoded ? `，其中 ${uncoded} 张未识别到编号` : ''
  const blank = sorted.blank ? `；另有 ${sorted.blank} 页空白，已略过` : ''
  return `共 ${pages} 页，归并为 ${sorted.pictures.length} 张${withoutCode}${blank}。`
})

const position = computed((): string => {
  const { current, done, total } = props.pile
  if (props.picture) return `第 ${done + 1} 张，共 ${total} 张（本张 ${props.picture.pages.length} 页）`
  return total && !current ? `${total} 张已全部处理` : '未选择照片'
})
</script>

<template>
  <input ref="chooser" type="file" accept="image/jpeg,image/png,application/pdf" multiple hidden @change="choose" />
  <ProgressLine v-if="pile.progress" v-bind="pile.progress" />
  <div v-else-if="summary" role="status">
    <p class="soft">{{ summary }}{{ pile.skipped ? `${pile.skipped} 张此前已录入，已略过。` : '' }}</p>
    <p v-if="pile.sorted?.unreadable.length" class="told late">
      {{ pile.sorted.unreadable.join('、') }}
      未能完整读取：文件已损坏、已加密，或者浏览器不支持其格式。请重新扫描，存为 JPG 图片。
    </p>
    <p v-if="pile.unsaved" class="told">浏览器无法暂存这批票。离开后请重新选择文件，已录入的票会按编号略过。</p>
  </div>
  <ActionNote :refused="pile.refused" />
  <PaperView :pages="picture?.pages ?? []" :band="band" @turn="pile.turn">
    <template #head>
      <span class="on">{{ position }}</span>
      <button v-if="picture" :disabled="pile.choose.busy" @click="chooser?.click()">更换文件</button>
      <button v-if="picture || pile.progress" @click="pile.discard">清空</button>
    </template>
    <div class="empty">
      <p>可一次选择多张照片或扫描仪生成的多页 PDF，系统自动分页并按编号归并。</p>
      <p><button :disabled="pile.choose.busy" @click="chooser?.click()">选择照片或 PDF</button></p>
    </div>
  </PaperView>
  <section v-if="picture && pile.loose" class="card strip">
    <b>下一页未识别到编号</b>
    <a :href="pile.loose.pages[0]!.url" target="_blank"><img :src="pile.loose.pages[0]!.url" alt="查看下一页" /></a>
    <button @mousedown.prevent @click="pile.join">是本张的续页，并入本张</button>
  </section>
</template>

<style scoped>
.on {
  padding: 3px 10px;
  border-radius: 12px;
}
.strip {
  display: flex;
  align-items: center;
  justify-content: space-between;
  gap: 12px;
  padding: 4px 12px;
}
.strip img {
  display: block;
  height: 48px;
  border: 1px solid var(--line);
}
</style>
