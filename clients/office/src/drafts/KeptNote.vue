<script setup lang="ts">
import { computed, defineAsyncComponent } from 'vue'
import type { Wording } from './describe'
import { isApplicable, valueAt } from './edits'
import type { Kept } from './useKept'

// Says that a form was restored, and asks about the fields that somebody else has changed meanwhile.
const EditTable = defineAsyncComponent(() => import('./EditTable.vue'))
const props = defineProps<{ kept: Kept; wording?: Wording }>()
const present = computed(() => props.kept.read())
const conflicts = computed(() => props.kept.conflicts.map((e) => ({ ...e, from: valueAt(present.value, e.path) })))
const mayApply = computed(() => conflicts.value.some((edit) => isApplicable(present.value, edit)))
</script>

<template>
  <div v-if="conflicts.length" class="told kept w" role="alert">
    <p>以下内容在您填写之后另有改动，表中现在是最新的内容。请选择保留哪一份，也可以复制后自行合并。</p>
    <p>选择之后才能保存和发布。</p>
    <EditTable :edits="conflicts" :root="present" :wording="wording" from="现在的" to="您填写的" />
    <p class="ends">
      <button type="button" @click="kept.resolve(false)">保留现在的</button>
      <button v-if="mayApply" type="button" @click="kept.resolve(true)">改用我填写的</button>
    </p>
  </div>
  <p v-else-if="kept.restored" class="told kept w" role="status">
    已找回您上次填写的内容；尚未上传的文件须重新选择。
    <template v-if="kept.partial">姓名、电话、号码等不留存在本机，请重新填写。</template>
    <button type="button" class="link" @click="kept.discard()">放弃这些内容</button>
  </p>
</template>

<style scoped>
.kept {
  margin-bottom: 14px;
}
</style>
