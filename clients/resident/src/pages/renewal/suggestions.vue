<script setup lang="ts">
// Suggestions on a scheme with the office's answers; while a notice about the scheme runs, one can add one's own.
import { computed, reactive, ref } from 'vue'
import { call, type Schema } from '../../api/call'
import { loadAllPages } from '../../api/pages'
import FormScreen from '../../parts/FormScreen.vue'
import Opening from '../../parts/Opening.vue'
import Screen from '../../parts/Screen.vue'
import { goBack } from '../../platform/navigate'
import { onPageLoad } from '../../platform/params'
import { useKeptText } from '../../use/keptText'
import { useQuery } from '../../use/query'
import { useWrite } from '../../use/write'
import { sayCorrected } from '../../words/dates'
import { suggestionWord } from '../../words/notice'
import { sayStale } from '../../words/stale'

const question = '您有什么建议？'
const id = ref('')
const writing = ref(false)
const name = (): string => 'suggestion.' + id.value
const text = useKeptText(name)
const { data, at, failed, show } = useQuery(() => 'suggestions.' + id.value, load)
const write = reactive(
  useWrite(name, () => {
    writing.value = false
    text.value = ''
  }),
)
const head = computed(() => (data.value?.items.length ? '大家的建议，社区的答复' : '还没有答复过的建议'))

async function load() {
  const [{ items }, notices] = await Promise.all([
    call('get', '/api/v1/schemes/{id}/suggestions', { path: { id: id.value } }),
    loadAllPages((page) => call('get', '/api/v1/notices', { query: page })),
  ])
  const running = notices.items.find((n) => n.about?.id === id.value && n.status === 'published')
  return { items: [...items.filter((s) => s.mine), ...items.filter((s) => !s.mine)], notice: running?.id }
}

function sayFate(suggestion: Schema['SchemeSuggestionBody']): string {
  const version = suggestion.adopted_in_version ? `，写进了第${suggestion.adopted_in_version}版` : ''
  return `${suggestion.mine ? '您' : '邻居'}的建议，${suggestionWord(suggestion.status)}${version}`
}

function send() {
  write.submit('您的建议', 'renewal/suggestions', 'post', '/api/v1/notices/{id}/suggestions', {
    path: { id: data.value?.notice ?? '' },
    body: { text: text.value.trim() },
  })
}

onPageLoad((params) => {
  id.value = params.id ?? ''
  show()
})
</script>
<template>
  <FormScreen
    v-if="writing || write.held"
    title="提建议"
    who="改造方案"
    :aloud="[question]"
    :write="write"
    button="交给社区"
    :ready="!!text.trim()"
    @send="send"
  >
    <view class="ask">{{ question }}</view>
    <view class="field"><textarea v-model="text" class="input words" :aria-label="question" :maxlength="2000" /></view>
    <view class="lead">社区答复以后，邻居能看到建议，看不到是谁提的。</view>
  </FormScreen>
  <Screen
    v-else-if="data"
    title="建议"
    who="改造方案"
    :aloud="[head, ...data.items.flatMap((s) => [sayFate(s), s.text, s.answer ?? ''])]"
    :strip="sayStale(failed, at)"
  >
    <view class="ask">{{ head }}</view>
    <view v-for="suggestion in data.items" :key="suggestion.id" class="paper">
      <view class="strong">{{ sayFate(suggestion) }}</view>
      <view class="quote">{{ suggestion.text }}</view>
      <view v-if="suggestion.answer" class="quote">
        <view class="small">社区说</view>
        {{ suggestion.answer }}{{ sayCorrected(suggestion) }}
      </view>
    </view>
    <template #foot>
      <view v-if="!data.notice" class="say">方案向您家公示的时候，可以提建议</view>
      <button v-if="data.notice" class="do" @click="writing = true">我提一条建议</button>
      <button v-else class="do" @click="goBack">知道了</button>
    </template>
  </Screen>
  <Opening v-else title="建议" :failed="failed" @again="show" />
</template>
