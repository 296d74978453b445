import { defineAsyncComponent } from 'vue'

/** The editor's library is loaded when a text is first edited. */
export const TextEditor = defineAsyncComponent(() => import('./TextEditor.vue'))
