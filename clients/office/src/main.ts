import 'virtual:polyfills'
import { createApp } from 'vue'
import App from './App.vue'
import { router } from './router'
import './styles/tokens.css'
import './styles/office.css'
import './styles/phone.css'

createApp(App).use(router).mount('#app')
