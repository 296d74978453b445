<script setup lang="ts">
// Pictures or documents to be sent with a form. Each choice adds to the list; with `single` it replaces the file.
import { useId } from 'vue'
import LineIcon from './LineIcon.vue'

const { accept = 'image/jpeg,image/png,application/pdf', single } = defineProps<{
  label: string
  accept?: string
  single?: boolean
  required?: boolean
  disabled?: boolean
}>()
const files = defineModel<File[]>({ default: () => [] })
const id = useId()

const isSame = (a: File, b: File) => a.name === b.name && a.size === b.size

function add(event: Event) {
  const input = event.target as HTMLInputElement
  const chosen = Array.from(input.files ?? [])
  input.value = '' // so that a removed file can be chosen again
  if (!chosen.length) return
  const others = single ? [] : files.value.filter((file) => !chosen.some((other) => isSame(file, other)))
  files.value = [...others, ...chosen]
}

function remove(removed: File) {
  files.value = files.value.filter((file) => file !== removed)
  document.getElementById(id)?.focus()
}
</script>

<template>
  <div class="file-field">
    <label :for="id">{{ label }}</label>
    <div class="choice">
      <span class="button" :class="{ off: disabled }">
        <LineIcon name="paperclip" />
        {{ !files.length ? '选择文件' : single ? '更换文件' : '添加文件' }}
        <input
          :id="id"
          type="file"
          title=""
          :accept="accept"
          :multiple="!single"
          :required="required && !files.length"
          :disabled="disabled"
          @change="add"
        />
      </span>
      <span v-for="(file, i) in files" :key="i" class="file">
        <span class="cut" :title="file.name">{{ file.name }}</span>
        <button type="button" class="link" :disabled="disabled" @click="remove(file)">移除</button>
      </span>
    </div>
  </div>
</template>

<style scoped>
.file-field {
  min-width: 0;
}
.choice {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 6px;
  margin-top: 3px;
}
.button {
  position: relative;
}
.button:focus-within {
  outline: 2px solid var(--brand);
  outline-offset: 1px;
}
.off {
  color: var(--ink-2);
  background: var(--track);
}
/* The browser's own button speaks the browser's language, so it lies unseen over ours. */
input {
  position: absolute;
  top: 0;
  left: 0;
  width: 100%;
  height: 100%;
  opacity: 0;
  font-size: 0;
  cursor: pointer;
}
.file {
  display: flex;
  gap: 8px;
  max-width: 100%;
  padding: 4px 10px;
  border-radius: var(--radius);
  background: var(--ground);
  font-size: 13px;
}
</style>
