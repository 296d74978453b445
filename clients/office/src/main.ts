import 'virtual:polyfills'
import { createApp } from 'vue'
import App from './App.vue'
import { pasteIntoField } from './parts/pasteIntoFields'
import { router } from './router'
import './styles/tokens.css'
import './styles/office.css'
import './styles/phone.css'

addEventListener('paste', pasteIntoField)
createApp(App).use(router).mount('#app')
