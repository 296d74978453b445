<script setup lang="ts">
// What is kept of residents, and why.
import { computed } from 'vue'
import { call } from '../../api/call'
import Opening from '../../parts/Opening.vue'
import Screen from '../../parts/Screen.vue'
import { goBack } from '../../platform/navigate'
import { onPageLoad } from '../../platform/params'
import { useQuery } from '../../use/query'
import { paragraphsOf } from '../../words/markdown'

let home: string | undefined // each street has its own
const { data, failed, show } = useQuery(() => 'privacy.' + home, () => call('get', '/api/v1/public/privacy', { query: { property_id: home } }))
const paragraphs = computed(() => paragraphsOf((data.value?.text ?? '').replace(/\*\*/g, '')))
onPageLoad((q) => {
  home = q.home
  show()
})
</script>
<template>
  <Opening v-if="!data" title="告知" :failed="failed" @again="show" />
  <Screen v-else title="告知" who="个人信息保护告知" :aloud="paragraphs.map((p) => p.words)">
    <view v-for="(p, i) in paragraphs" :key="i" :class="['text', 'lead', 'plain', p.head ? 'sub' : '']">{{ p.words }}</view>
    <template #foot><button class="do" @click="goBack">看完了</button></template>
  </Screen>
</template>
