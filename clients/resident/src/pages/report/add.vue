<script setup lang="ts">
// Words and photos for one's own open case: an answer to the office, or something more.
import { computed, reactive, ref, watch } from 'vue'
import { call } from '../../api/call'
import Opening from '../../parts/Opening.vue'
import Pictures from '../../parts/Pictures.vue'
import Screen from '../../parts/Screen.vue'
import { shrinking } from '../../platform/media'
import { goBack } from '../../platform/navigate'
import { onPageLoad } from '../../platform/params'
import { readStored, removeStored, writeStored } from '../../platform/store'
import { onlyLateFiles, sendLateFiles } from '../../report/latefiles'
import { useReading } from '../../report/reading'
import { useSending } from '../../report/sending'
import SendScreen from '../../report/SendScreen.vue'
import { usePictures } from '../../use/files'
import { useQuery } from '../../use/query'
import { mostPictures } from '../../use/report'
import { progressOf, questionOf, type Case } from '../../words/complaint'
import { hasWords } from '../../words/danger'

const title = '补充情况'
const id = ref('')
const name = () => 'report.addition.' + id.value
const text = ref('')
const filed = ref<Case>()
const isWordless = ref(false) // what was last sent
const photos = reactive(usePictures(mostPictures))
const { data, failed, show } = useQuery(
  () => 'case.' + id.value,
  () => call('get', '/api/v1/complaints/{id}', { path: { id: id.value } }),
)
const { reading, read } = useReading(
  () => text.value,
  () => ({ estate_id: data.value?.estate_id }),
)
const sending = useSending(name, showFiled)
const asked = computed(() => data.value && questionOf(data.value))
const heading = computed(() => (asked.value ? '写下您的回话' : '还有什么要说的？'))
const ready = computed(() => !shrinking.value && (!!text.value.trim() || photos.pictures.some((p) => !p.refused)))
const button = computed(() => {
  if (shrinking.value) return '正在处理照片'
  return ready.value && photos.pictures.some((p) => p.refused) ? '没传上的不要了，交上去' : '交上去'
})

onPageLoad((q) => {
  id.value = q.id ?? ''
  text.value = readStored<string>('draft.' + name()) ?? ''
  show()
})

watch(text, (draft) => (draft ? writeStored('draft.' + name(), draft) : removeStored('draft.' + name())))

function handIn() {
  if (!ready.value || sending.unsent) return
  const body = { text: text.value.trim() || (photos.ids.length ? '' : onlyLateFiles), file_ids: photos.ids }
  isWordless.value = photos.pictures.length > 0 && !hasWords(text.value)
  sending.submit('您补充的', 'report/add', 'post', '/api/v1/complaints/{id}/messages', { path: { id: id.value }, body })
  sendLateFiles(name(), 'photos', photos.pictures)
  read()
}

function showFiled(updated: Case) {
  filed.value = updated
  text.value = ''
  photos.clear()
  if (!progressOf(updated).danger && !isWordless.value) goBack()
}
</script>
<template>
  <SendScreen
    v-if="filed || sending.unsent"
    :title="title"
    :sending="sending"
    :filed="filed"
    :expected="reading?.danger ?? (data && progressOf(data).danger)"
    :numbers="reading?.danger ? reading.emergency_numbers : data?.emergency_numbers"
    :wordless="isWordless ? 'photos' : undefined"
    :estate="data?.estate_id"
    @done="goBack"
  />
  <Screen
    v-else-if="data"
    :title="title"
    :who="data.secret ? '街道先看，急事直接转' : '邻居看不到这些话'"
    :aloud="[heading, asked?.said ?? '', text]"
  >
    <view class="ask">{{ heading }}</view>
    <view v-if="asked" class="lead plain text">{{ asked.by }}：{{ asked.said }}</view>
    <view class="field">
      <textarea
        v-model="text"
        class="input words"
        :aria-label="heading"
        :maxlength="2000"
        placeholder-class="hint"
        placeholder="写几句，只发照片也行"
      />
    </view>
    <Pictures
      :pictures="photos.pictures"
      :most="mostPictures"
      @take="photos.take"
      @send="photos.send"
      @remove="photos.remove"
    />
    <view v-if="!photos.pictures.length" class="field"
      ><button class="do calm" @click="photos.take">拍张照片</button></view
    >
    <template #foot>
      <button :class="['do', ready ? '' : 'off']" @click="handIn">{{ button }}</button>
    </template>
  </Screen>
  <Opening v-else :title="title" :failed="failed" @again="show" />
</template>
