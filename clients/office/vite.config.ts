import vue from '@vitejs/plugin-vue'
import { defineConfig } from 'vite'
import { CHROMIUM, supportOldBrowser } from './oldBrowser'

// GONGDI_API: where `vite dev` finds a running `gongdi demo`.
const api = process.env.GONGDI_API ?? 'http://127.0.0.1:8080'

export default defineConfig({
  base: '/office/',
  plugins: [vue(), supportOldBrowser()],
  worker: { plugins: () => [supportOldBrowser()] },
  build: {
    target: ['chrome' + CHROMIUM],
    cssTarget: ['chrome' + CHROMIUM],
    assetsInlineLimit: 0, // the content policy wants no data: scripts
  },
  server: { host: '127.0.0.1', proxy: { '/api': api, '/_demo': api } },
})
