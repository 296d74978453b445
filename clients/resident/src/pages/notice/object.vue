<script setup lang="ts">
// What somebody does not agree with. The server files it as an objection or as a suggestion.
import { onUnmounted, ref } from 'vue'
import { call } from '../../api/call'
import NotHandedIn from '../../parts/NotHandedIn.vue'
import Pictures from '../../parts/Pictures.vue'
import Screen from '../../parts/Screen.vue'
import { returnTo } from '../../platform/navigate'
import { askForNews, learnNews, sayHowTold } from '../../platform/news'
import { onPageLoad } from '../../platform/params'
import { usePictures } from '../../use/files'
import { useKeptText } from '../../use/keptText'
import { useQuery } from '../../use/query'
import { useWrite } from '../../use/write'

const id = ref('')
const name = (): string => 'objection.' + id.value
const text = useKeptText(name)
const { pictures, ids, pending, failed, take, send, remove, clear } = usePictures(3)
onUnmounted(clear)
// Only an objection carries pictures.
const { data: notice, show } = useQuery(
  () => 'notice.' + id.value,
  () => call('get', '/api/v1/notices/{id}', { path: { id: id.value } }),
)
const { running, refused, noNetwork, held, submit, again } = useWrite(name, () =>
  returnTo('notice/detail', { id: id.value }),
)
onPageLoad((q) => {
  id.value = q.id ?? ''
  show()
  learnNews()
})
function handIn() {
  if (!text.value.trim() || running.value || pending.value) return
  askForNews('objection')
  const body = { text: text.value, file_ids: ids.value, or_suggest: true }
  submit('您的意见', 'notice/object', 'post', '/api/v1/notices/{id}/objections', { path: { id: id.value }, body })
}
</script>
<template>
  <NotHandedIn v-if="held" title="提意见" who="公示" :words="held.words" :no-network="noNetwork" @again="again" />
  <Screen v-else title="提意见" who="公示" :aloud="['您不同意哪一点？', '社区要查看、答复，有了答复' + sayHowTold('objection') + '。您的话可能公开，不写是谁提的。']">
    <view class="ask">您不同意哪一点？</view>
    <view class="field"><textarea v-model="text" class="input words" aria-label="您不同意哪一点" :maxlength="2000" /></view>
    <Pictures :pictures="pictures" :most="3" @take="take" @send="send" @remove="remove" />
    <button v-if="notice?.may_object && !pictures.length" class="do calm snap" @click="take">拍张照片</button>
    <view class="lead">社区要查看、答复，有了答复{{ sayHowTold('objection') }}。您的话可能公开，不写是谁提的。</view>
    <template #foot>
      <view v-if="refused" class="say now">{{ refused }}</view>
      <button :class="['do', text.trim() && !running && !pending ? '' : 'off']" data-eventsync="true" @click="handIn">
        {{ running ? '正在交' : pending ? '照片正在传' : failed ? '没传上的不要了，交给社区' : '交给社区' }}
      </button>
    </template>
  </Screen>
</template>
<style>
.phone .snap { margin-top: 12px; }
</style>
