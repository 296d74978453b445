<script setup lang="ts">
// Where one is logged in, and out with what one does not know.
import { ref } from 'vue'
import { call } from '../../api/call'
import Opening from '../../parts/Opening.vue'
import Screen from '../../parts/Screen.vue'
import { onPageLoad } from '../../platform/params'
import { useQuery } from '../../use/query'
import { useWrite } from '../../use/write'
import { moment } from '../../words/dates'

const { data, failed, show } = useQuery(() => 'phones', () => call('get', '/api/v1/me/sessions', {}))
const ended = ref('')
const { refused, held, submit } = useWrite(() => 'logout.' + ended.value, () => undefined)
onPageLoad(show)
function end(id: string) {
  ended.value = id
  submit('退出那部手机', 'me/phones', 'delete', '/api/v1/me/sessions/{id}', { path: { id } })
}
</script>
<template>
  <Opening v-if="!data" title="登录的手机" :failed="failed" @again="show" />
  <Screen v-else title="登录的手机" who="登录着的手机" :aloud="data.items.map((s) => s.device_name)">
    <view v-if="refused || held" class="lead now">{{ refused || '还没有退出，有网时会自动退' }}</view>
    <view v-for="s in data.items" :key="s.id" class="paper">
      <view class="strong">{{ s.device_name }}{{ s.current ? '（就是这部）' : '' }}</view>
      <view class="small">{{ moment(s.seen_at) }}用过</view>
      <button v-if="!s.current" class="more" @click="end(s.id)">不认识，退出 ›</button>
    </view>
  </Screen>
</template>
