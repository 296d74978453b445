<script setup lang="ts">
import { baseKeymap } from 'prosemirror-commands'
import { history, redo, undo } from 'prosemirror-history'
import { keymap } from 'prosemirror-keymap'
import { Slice } from 'prosemirror-model'
import { EditorState, type Command, type Transaction } from 'prosemirror-state'
import * as tables from 'prosemirror-tables'
import { EditorView } from 'prosemirror-view'
import 'prosemirror-view/style/prosemirror.css'
import { computed, onBeforeUnmount, onMounted, ref, watch } from 'vue'
import LineIcon from '../../parts/LineIcon.vue'
import { listBlanks } from '../templates'
import { continueList, insertTable, lastLine, selectWords, toggleHeading, toggleList } from './commands'
import { formatText, parseText, preparePaste } from './format'

// A notice's text with headings, lists and tables. Its value is the stored format.
const text = defineModel<string>({ required: true })
const emit = defineEmits<{ typed: [] }>()

const LONGEST = 20_000
const TOOLS = [
  { words: '小标题', icon: 'heading', command: toggleHeading },
  { words: '列表', icon: 'list-ordered', command: toggleList },
  { words: '表格', icon: 'table', command: insertTable },
] as const
const TABLE_TOOLS = {
  加一行: tables.addRowAfter,
  加一列: tables.addColumnAfter,
  删这行: tables.deleteRow,
  删这列: tables.deleteColumn,
  删表格: tables.deleteTable,
}
const KEYS = {
  Enter: continueList,
  Tab: tables.goToNextCell(1),
  'Shift-Tab': tables.goToNextCell(-1),
  'Mod-z': undo,
  'Mod-y': redo,
  'Shift-Mod-z': redo,
}

const field = ref<HTMLElement>()
const isInTable = ref(false)
const losses = ref<string[]>([])
const blanks = computed((): string[] => listBlanks(text.value).filter((blank) => blank.startsWith('【请填写')))
let view: EditorView
let shown = text.value

function apply(change: Transaction): void {
  view.updateState(view.state.apply(change))
  isInTable.value = tables.isInTable(view.state)
}

function dispatchTransaction(change: Transaction): void {
  apply(change)
  if (!change.docChanged) return
  shown = formatText(view.state.doc)
  text.value = shown
  emit('typed')
}

function run(command: Command): void {
  command(view.state, view.dispatch)
  view.focus()
}

onMounted(() => {
  const plugins = [history(), keymap(KEYS), keymap(baseKeymap), tables.tableEditing(), lastLine]
  shown = text.value
  view = new EditorView(field.value!, {
    state: EditorState.create({ doc: parseText(shown), plugins }),
    attributes: { role: 'textbox', 'aria-label': '正文', 'aria-multiline': 'true' },
    dispatchTransaction,
    // Rows of a spreadsheet do not join the line that they are pasted into.
    clipboardTextParser: (pasted) => {
      const { content } = parseText(pasted)
      return /[\t|]/.test(pasted) ? new Slice(content, 0, 0) : Slice.maxOpen(content)
    },
    transformPastedHTML: (html) => {
      const prepared = preparePaste(html)
      losses.value = prepared.losses
      return prepared.html
    },
  })
})
onBeforeUnmount(() => view.destroy())

watch(text, (given) => {
  if (given === shown) return
  const newBlank = blanks.value.find((blank) => !shown.includes(blank))
  shown = given
  apply(view.state.tr.replaceWith(0, view.state.doc.content.size, parseText(given).content))
  if (newBlank) run(selectWords(newBlank)) // a template was chosen
})
</script>

<template>
  <div class="w">
    <div class="editor">
      <div class="tools" role="toolbar" aria-label="排版" @mousedown.prevent>
        <template v-if="isInTable">
          <button v-for="(command, words) in TABLE_TOOLS" :key="words" type="button" @click="run(command)">
            {{ words }}
          </button>
        </template>
        <template v-else>
          <button v-for="tool in TOOLS" :key="tool.words" type="button" @click="run(tool.command)">
            <LineIcon :name="tool.icon" /> {{ tool.words }}
          </button>
        </template>
      </div>
      <div ref="field" />
    </div>
    <p v-if="text.length > LONGEST" class="late" role="alert">
      已有 {{ text.length }} 字，最多 {{ LONGEST }} 字。较长的内容请作为附件上传。
    </p>
    <p v-if="losses.length" class="told" role="status">{{ losses.join('') }}</p>
    <p v-if="blanks.length" class="told">
      还要填写：<button
        v-for="blank in blanks"
        :key="blank"
        type="button"
        class="link"
        @click="run(selectWords(blank))"
      >
        {{ blank.slice(5, -1) }}
      </button>
    </p>
  </div>
</template>

<style scoped>
.editor {
  overflow: hidden;
  border: 1px solid var(--none);
  border-radius: var(--radius);
}
:deep(.ProseMirror:focus) {
  outline: 2px solid var(--brand);
  outline-offset: -2px;
}
.tools {
  padding: 3px 6px;
  border-bottom: 1px solid var(--line);
  background: var(--ground);
}
.tools button {
  padding: 5px 10px;
  border: 0;
  background: none;
}
.tools button:hover {
  background: var(--brand-soft);
}
.told {
  margin-top: 8px;
}
.told button {
  margin-right: 12px;
}
:deep(.ProseMirror) {
  min-height: 200px;
  max-height: 60vh;
  padding: 12px 14px;
  overflow: auto;
  font-size: 15px;
  line-height: 1.7;
}
:deep(.ProseMirror .apart) {
  margin-top: 8px;
}
:deep(.ProseMirror h2) {
  display: block;
  margin: 8px 0 0;
  font-size: 16px;
}
:deep(.ProseMirror table) {
  width: 100%;
  margin: 6px 0;
  border-collapse: collapse;
}
:deep(.ProseMirror tr > *) {
  min-width: 3em;
  padding: 3px 6px;
  border: 1px solid var(--none);
  text-align: center;
}
:deep(.ProseMirror tr:first-child) {
  font-weight: 600;
}
:deep(.selectedCell) {
  background: var(--brand-soft);
}
</style>
