<script setup lang="ts">
// A request that waits: what runs at her home, how she can be verified, and photos that can go ahead.
import { computed, watch } from 'vue'
import { idOf, openMatter } from '../../answers/matters'
import FileGallery from '../../parts/FileGallery.vue'
import type { IconName } from '../../parts/icons'
import LineIcon from '../../parts/LineIcon.vue'
import ListRow from '../../parts/ListRow.vue'
import NotHandedIn from '../../parts/NotHandedIn.vue'
import Pictures from '../../parts/Pictures.vue'
import Screen from '../../parts/Screen.vue'
import { dial } from '../../platform/media'
import { go, goHome } from '../../platform/navigate'
import { sayHowTold } from '../../platform/news'
import { shieldFromSecondTap } from '../../platform/taps'
import { usePictures } from '../../use/files'
import { typedRequests, type Binding } from '../../use/request'
import { useWrite } from '../../use/write'
import { lacksNumber, mayTryDigits, paperWords, sayConcern, sayWays } from '../../words/request'

const props = defineProps<{ binding: Binding; strip?: string }>()
const emit = defineEmits<{ saved: [Binding]; leaveNumber: []; edit: []; confirmNumber: [] }>()
defineOptions({ options: { virtualHost: true } })

const MOST_PHOTOS = 6
const head = '申请收到了，还没有核实'
const typed = computed(() => typedRequests.get(props.binding.id))
const offersDigits = computed(() => mayTryDigits(props.binding) && !typed.value?.digits)
const concerns = computed(() => (props.binding.concerns ?? []).map((concern) => sayConcern(concern, props.binding)))
const facts = computed((): { icon: IconName; name: string; value: string }[] => {
  const { office_address, office_hours, community, telephone, relation } = props.binding
  const advice = telephone ? '请先打电话问' : '请先问问社区'
  const office = community ? community + '的办事点' : '街道办事处'
  return [
    { icon: 'mapPin', name: '去哪里', value: office_address || `${office}，地址还没有登记` },
    { icon: 'clock', name: '什么时候', value: office_hours || advice },
    { icon: 'idCard', name: '带什么', value: '身份证、' + paperWords[relation] },
  ]
})
const aloud = computed(() => [
  head,
  sayWays(props.binding),
  ...concerns.value.flatMap((c) => [c.head, c.line]),
  ...facts.value.flatMap((f) => [f.name, f.value]),
])
const contactWords = computed(() => {
  const { contact_phone_masked } = props.binding
  return contact_phone_masked ? `您留的电话 ${contact_phone_masked}，换一个` : '留个电话，社区好联系您'
})

// One photo at a time: it is attached as soon as it has gone up, and then shown from the server.
const stored = computed(() => props.binding.file_ids ?? [])
const { pictures, ids, pending, failed, take, send, remove, clear } = usePictures(1)
const { running, refused, noNetwork, held, submit, again } = useWrite<Binding>(
  () => 'photos.' + props.binding.id,
  (saved) => emit('saved', saved),
)
const isBusy = computed(() => pending.value || running.value)
const canTake = computed(() => !isBusy.value && stored.value.length < MOST_PHOTOS)
const gallery = computed(() =>
  stored.value.map((id, i) => ({ path: `/api/v1/me/files/${id}`, caption: `第${i + 1}张，已经交给社区` })),
)
const photoNote = computed(() => {
  if (isBusy.value) return '正在传照片，请先别离开'
  return stored.value.length ? `交了${stored.value.length}张照片，还要当面或视频核实` : ''
})

function saveDetails(what: string, body: { file_ids?: string[]; to_answer?: boolean }) {
  submit(what, 'bind/request', 'post', '/api/v1/me/bindings/{id}/details', { path: { id: props.binding.id }, body })
}
const savePhotos = (file_ids: string[]) => saveDetails('照片', { file_ids })
function removeLast() {
  shieldFromSecondTap()
  savePhotos(stored.value.slice(0, -1))
}
watch(ids, (uploaded) => {
  if (!uploaded.length) return
  savePhotos([...stored.value, ...uploaded])
  clear()
})
</script>
<template>
  <NotHandedIn
    v-if="held"
    title="找到您家"
    :who="binding.label"
    :words="held.words"
    :no-network="noNetwork"
    @again="again"
  />
  <Screen v-else title="找到您家" :who="binding.label" :aloud="aloud" :strip="strip" inner @back="goHome">
    <view class="ask">{{ head }}</view>
    <view class="lead plain">{{ sayWays(binding) }}</view>
    <button v-if="lacksNumber(binding)" class="more" @click="emit('confirmNumber')">用微信验证手机号 ›</button>
    <view v-if="concerns.length" class="paper list">
      <ListRow v-for="(concern, i) in concerns" :key="i" :head="concern.head" :line="concern.line" still />
    </view>
    <view v-if="binding.unanswered?.length" class="paper list">
      <ListRow
        v-for="matter in binding.unanswered"
        :key="idOf(matter)"
        :head="matter.title"
        line="这个不用等核实，现在就能答"
        @open="openMatter({ request: binding, matter }, go)"
      />
    </view>
    <view class="part">要去社区的话</view>
    <view class="paper list first">
      <view v-for="fact in facts" :key="fact.name" class="row still">
        <LineIcon :name="fact.icon" />
        <view>
          <view class="small">{{ fact.name }}</view>
          <view class="strong text">{{ fact.value }}</view>
        </view>
      </view>
      <button v-if="binding.telephone" class="row still" @click="dial(binding.telephone)">
        <LineIcon name="phone" />
        <view>
          <view class="small">社区电话</view>
          <view class="strong">{{ binding.telephone }}</view>
        </view>
        <view class="pill good small">拨打</view>
      </button>
    </view>
    <view v-if="typed?.digits" class="lead">您填的：{{ typed.name }}，{{ typed.digits }}。手机上没能对上。</view>
    <view v-if="typed?.paused" class="lead">这一户今天核对的次数太多，明天可以再填。</view>
    <button class="more" @click="emit('edit')">
      {{ offersDigits ? '填身份证后6位，在手机上试试' : '填错了，改一改' }} ›
    </button>
    <button v-if="!isBusy" class="more" @click="emit('leaveNumber')">{{ contactWords }} ›</button>
    <button v-if="binding.to_answer && !isBusy" class="more" @click="saveDetails('您的申请', { to_answer: false })">
      我要核实身份，告诉社区 ›
    </button>
    <view v-else-if="!binding.to_answer" class="lead">社区已经知道您要核实身份。</view>
    <FileGallery :files="gallery" />
    <button v-if="stored.length && !isBusy" class="more" @click="removeLast">不要第{{ stored.length }}张</button>
    <Pictures :pictures="pictures" :most="1" @send="send" @remove="remove" />
    <button v-if="failed" class="do calm" @click="send(0)">再传一次</button>
    <button v-else :class="['do', canTake ? 'calm' : 'off']" @click="canTake && take()">
      <view v-if="stored.length >= MOST_PHOTOS">最多{{ MOST_PHOTOS }}张</view>
      <view v-else
        ><LineIcon name="camera" />{{ stored.length ? '再拍一张' : '拍' + paperWords[binding.relation] }}</view
      >
    </button>
    <view class="lead">传了照片，社区也要当面或视频见到您。照片加密保存，有结果后30天删除。</view>
    <view class="lead">社区核实了{{ sayHowTold('binding_verified') }}。</view>
    <view v-if="binding.relation === 'owner' && !concerns.length" class="lead">投票、签字、出钱，在纸上办也算数。</view>
    <button class="more" @click="go('me/move', { id: binding.id })">不是这一户，去掉 ›</button>
    <template #foot>
      <view v-if="failed || refused" class="say now">{{ failed ? '照片没传上' : refused }}</view>
      <view v-else-if="photoNote" class="say">{{ photoNote }}</view>
      <button :class="['do', isBusy ? 'off' : '']" @click="isBusy || goHome()">好了，回首页</button>
    </template>
  </Screen>
</template>
