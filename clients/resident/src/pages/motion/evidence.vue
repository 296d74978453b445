<script setup lang="ts">
// The bundle of a result (核验材料): a scrutineer takes it, another owner asks the street first.
import { computed, ref } from 'vue'
import { call, Refused, Unanswered } from '../../api/call'
import NotHandedIn from '../../parts/NotHandedIn.vue'
import Opening from '../../parts/Opening.vue'
import Screen from '../../parts/Screen.vue'
import { inWechatBrowser } from '../../platform/login'
import { download, saveDownload } from '../../platform/download'
import { goBack } from '../../platform/navigate'
import { askForNews, learnNews, sayHowTold } from '../../platform/news'
import { onPageLoad } from '../../platform/params'
import { useQuery } from '../../use/query'
import { useWrite } from '../../use/write'

const TITLE = '数票的材料'
const WHY_ASKED = '材料里可能认出谁家选了什么，所以要街道同意。'
const CAUTION = '材料里有每一户的面积、投票时间和选择，可能认出是谁家。只用来数票，不要发给别人。'
const id = ref('')
const reason = ref('')
const asksAgain = ref(false)
const file = ref<string>()
const fetching = ref(false)
const trouble = ref('')

const request = useQuery(
  () => 'evidence.' + id.value,
  () => call('get', '/api/v1/motions/{id}/evidence-request', { path: { id: id.value } }),
)
const { running, refused, noNetwork, held, submit, again } = useWrite(
  () => 'evidence.' + id.value,
  () => (asksAgain.value = false),
)
const status = computed(() => (asksAgain.value ? 'none' : request.data.value?.status))
const answer = computed(() => request.data.value?.answer ?? '')

onPageLoad((query) => {
  id.value = query.id ?? ''
  void request.refresh()
  learnNews()
})

function ask() {
  if (!reason.value.trim() || running.value) return
  askForNews('evidence')
  void submit('您要材料的申请', 'motion/evidence', 'put', '/api/v1/motions/{id}/evidence-request', {
    path: { id: id.value },
    body: { reason: reason.value.trim() },
  })
}

async function fetchBundle() {
  if (fetching.value) return
  fetching.value = true
  try {
    const paths = [`/api/v1/motions/${id.value}/evidence.zip`]
    const links = await call('post', '/api/v1/file-links', { body: { paths } })
    file.value = await download(links.items[0].url)
    trouble.value = file.value ? '' : '没有下载下来，请再试一次'
  } catch (error) {
    if (!(error instanceof Refused || error instanceof Unanswered)) throw error
    trouble.value = error.message
  } finally {
    fetching.value = false
  }
}
</script>
<template>
  <NotHandedIn v-if="held" :title="TITLE" who=" " :words="held.words" :no-network="noNetwork" @again="again" />
  <Screen v-else-if="status === 'granted'" :title="TITLE" who=" " :aloud="['您可以拿数票的材料', answer, CAUTION]">
    <view class="ask good">您可以拿数票的材料</view>
    <view v-if="answer" class="paper text">街道说：{{ answer }}</view>
    <view class="lead plain">{{ CAUTION }}</view>
    <view class="lead">要在电脑上打开，里面的“说明”写了怎么数。每次下载都有记录。</view>
    <template #foot>
      <view v-if="trouble" class="say now">{{ trouble }}</view>
      <view v-else-if="file" class="say">下载好了</view>
      <view v-if="inWechatBrowser" class="say">微信里存不了文件，请到街道去拷一份</view>
      <button v-else-if="file" class="do" data-eventsync="true" @click="saveDownload(file, '数票的材料.zip')">
        保存材料
      </button>
      <button v-else :class="['do', fetching ? 'off' : '']" @click="fetchBundle">
        {{ fetching ? '正在下载' : '下载' }}
      </button>
    </template>
  </Screen>
  <Screen
    v-else-if="status === 'open'"
    :title="TITLE"
    who=" "
    :aloud="['交给街道了', '有答复' + sayHowTold('evidence_request')]"
  >
    <view class="ask good">交给街道了</view>
    <view class="lead plain">有答复{{ sayHowTold('evidence_request') }}。</view>
    <template #foot><button class="do" @click="goBack">好了</button></template>
  </Screen>
  <Screen v-else-if="status === 'refused'" :title="TITLE" who=" " :aloud="['街道没有同意', answer]">
    <view class="ask">街道没有同意</view>
    <view class="paper text">街道说：{{ answer }}</view>
    <button class="more" @click="asksAgain = true">再申请一次 ›</button>
    <template #foot><button class="do" @click="goBack">知道了</button></template>
  </Screen>
  <Screen v-else-if="status" :title="TITLE" who=" " :aloud="['您为什么要数票的材料？', WHY_ASKED]">
    <view class="ask">您为什么要数票的材料？</view>
    <view class="lead plain">{{ WHY_ASKED }}</view>
    <view class="field">
      <textarea
        v-model="reason"
        class="input words"
        aria-label="您为什么要数票的材料"
        :maxlength="500"
        placeholder-class="hint"
        placeholder="比如：想重新数一遍"
      />
    </view>
    <template #foot>
      <view v-if="refused" class="say now">{{ refused }}</view>
      <button :class="['do', reason.trim() && !running ? '' : 'off']" data-eventsync="true" @click="ask">
        {{ running ? '正在交' : '交给街道' }}
      </button>
    </template>
  </Screen>
  <Opening v-else :title="TITLE" :failed="request.failed.value" @again="request.refresh" />
</template>
