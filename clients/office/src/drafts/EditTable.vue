<script setup lang="ts">
import { computed } from 'vue'
import { describeAt, describePath, splitAtDifference, type Wording } from './describe'
import type { Edit } from './edits'

// Two readings of some fields side by side, with their difference marked. The slot stands under each.
const props = defineProps<{ edits: Edit[]; root: unknown; from: string; to: string; wording?: Wording }>()
const rows = computed(() =>
  props.edits.map(({ path, from, to }) => {
    const before = describeAt(path, from, props.wording)
    const words = describeAt(path, to, props.wording)
    const after = words === before ? before + '（内容不同）' : words
    const cells = [splitAtDifference(before, after), splitAtDifference(after, before)]
    return { name: describePath(props.root, path, props.wording), cells }
  }),
)
const vShowMark = (box: HTMLElement) =>
  requestAnimationFrame(() => (box.scrollTop = box.querySelector('mark')!.offsetTop - 24))
</script>

<template>
  <table>
    <thead>
      <tr>
        <th class="field">项目</th>
        <th>{{ from }}</th>
        <th>{{ to }}</th>
      </tr>
    </thead>
    <tbody>
      <tr v-for="(row, i) in rows" :key="i">
        <th scope="row">{{ row.name }}</th>
        <td v-for="([head, differing, tail], side) in row.cells" :key="side">
          <div v-show-mark tabindex="0"><span v-text="head" /><mark v-text="differing" /><span v-text="tail" /></div>
          <slot :row="i" :side="side" />
        </td>
      </tr>
    </tbody>
  </table>
</template>

<style scoped>
table {
  width: 100%;
  margin: 8px 0;
  table-layout: fixed;
  border-collapse: collapse;
  background: white;
}
th,
td {
  padding: 6px 10px;
  border: 1px solid var(--line);
  text-align: left;
  vertical-align: top;
}
.field {
  width: 20%;
}
div {
  position: relative;
  max-height: 130px;
  overflow: auto;
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
</style>
