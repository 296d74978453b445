<script setup lang="ts">
// A stairwell's organiser: the offer to lead, his own page, or what his neighbours are told of him.
import { computed, reactive, ref } from 'vue'
import CallRow from '../../parts/CallRow.vue'
import Choice from '../../parts/Choice.vue'
import LineIcon from '../../parts/LineIcon.vue'
import MessageScreen from '../../parts/MessageScreen.vue'
import NotHandedIn from '../../parts/NotHandedIn.vue'
import Opening from '../../parts/Opening.vue'
import Screen from '../../parts/Screen.vue'
import { showDialog } from '../../platform/dialog'
import { goBack } from '../../platform/navigate'
import { onPageLoad } from '../../platform/params'
import { useOrganiser } from '../../use/organiser'
import { useWrite } from '../../use/write'
import { introduce, ORGANISER_DOES_NOT_SEE, ORGANISER_SEES, type Lead } from '../../words/organiser'
import { sayStale } from '../../words/stale'
import OrganiserScreen from './OrganiserScreen.vue'
import OrganiserSight from './OrganiserSight.vue'

const title = '牵头装电梯'
const PHONE_LABEL = '我的电话也给邻居看'
const place = reactive<{ unit_id: string; property_id?: string }>({ unit_id: '' })
const { data, lead, at, failed, show } = useOrganiser(() => place)
const write = reactive(useWrite(() => 'organiser.' + place.unit_id, showSaved))
const wouldShowPhone = ref(false) // before he has volunteered
const isWaiting = computed(() => lead.value?.role === 'volunteer')
const showsPhone = computed(() => (lead.value!.may_volunteer ? wouldShowPhone.value : lead.value!.shows_phone))
const question = computed(() => (isWaiting.value ? '报上名了，等社区确认' : '您愿意牵头吗？'))
const aloud = computed(() => [
  question.value,
  `本单元的邻居会看到：${introduce(lead.value!.me!)}`,
  `您会看到：${ORGANISER_SEES}`,
  `您看不到：${ORGANISER_DOES_NOT_SEE}`,
  '社区确认以后，您才是牵头人',
])

function showSaved(answer: Lead): void {
  data.value = answer
  if (answer.role === 'neighbour') goBack()
}

function send(words: string, body: { volunteer?: boolean; shows_phone?: boolean }): void {
  write.submit(words, 'lift/organiser', 'put', '/api/v1/units/{unit_id}/organiser', {
    path: { unit_id: place.unit_id },
    body: { ...body, property_id: place.property_id },
  })
}

const volunteer = () => send('报名牵头', { volunteer: true, shows_phone: wouldShowPhone.value })

function switchPhone(): void {
  if (lead.value!.may_volunteer) wouldShowPhone.value = !wouldShowPhone.value
  else send('电话给不给邻居看', { shows_phone: !showsPhone.value })
}

function quit(): void {
  showDialog({
    title: isWaiting.value ? '不报名了吗？' : '不当牵头人了吗？',
    content: isWaiting.value
      ? '以后还可以再报名。'
      : '邻居在“消息”里能看到。您就看不到各家的进度了。您交的试算也不再显示。装电梯的事照常办。',
    confirm: isWaiting.value ? '不报名了' : '不当了',
    cancel: '再想想',
    answered: (isSure) => isSure && send('不再牵头', { volunteer: false }),
  })
}

onPageLoad((params) => {
  place.unit_id = params.id ?? ''
  place.property_id = params.home
  show()
})
</script>
<template>
  <Opening v-if="!lead" :title="title" :failed="failed" @again="show" />
  <NotHandedIn
    v-else-if="write.held"
    :title="title"
    :who="lead.label"
    :words="write.held.words"
    :no-network="write.noNetwork"
    @again="write.again()"
  />
  <OrganiserScreen
    v-else-if="lead?.role === 'organiser'"
    :lead="lead"
    :strip="sayStale(failed, at)"
    :refused="write.refused"
    @quit="quit"
  >
    <Choice
      v-if="lead.me?.phone"
      many
      :label="PHONE_LABEL"
      :note="lead.me.phone"
      :on="showsPhone"
      @choose="switchPhone"
    />
  </OrganiserScreen>
  <Screen v-else-if="lead?.me" :title="title" :who="lead.label" :aloud="aloud" :step="lead.role">
    <view class="ask">{{ question }}</view>
    <view class="paper lift-task">
      <view class="topic"><LineIcon name="users" />本单元的邻居会看到</view>
      <view class="strong">{{ introduce(lead.me) }}</view>
      <Choice
        v-if="lead.me.phone"
        many
        :label="PHONE_LABEL"
        :note="lead.me.phone"
        :on="showsPhone"
        @choose="switchPhone"
      />
    </view>
    <OrganiserSight who="您" />
    <button v-if="isWaiting" class="more" @click="quit">不报名了 ›</button>
    <template #foot>
      <view v-if="write.slow" class="say strong">网慢，还在交。不用再按</view>
      <view v-else-if="write.refused" class="say now">{{ write.refused }}</view>
      <view v-else class="say">社区确认以后，您才是牵头人</view>
      <button v-if="isWaiting" class="do" @click="goBack">好了</button>
      <button v-else :class="['do', write.running ? 'off' : '']" @click="volunteer">我愿意牵头</button>
    </template>
  </Screen>
  <MessageScreen
    v-else-if="lead?.organiser"
    :title="title"
    :who="lead.label"
    :head="`牵头人是${introduce(lead.organiser)}`"
  >
    <OrganiserSight who="牵头人" />
    <view class="lead plain">牵头人不收钱，也不能替您投票、签字。</view>
    <view v-if="lead.organiser.phone" class="paper list">
      <CallRow name="问牵头人" :number="lead.organiser.phone" />
    </view>
  </MessageScreen>
  <MessageScreen
    v-else
    :title="title"
    :who="lead.label"
    head="已经有邻居报名牵头了"
    line="一个单元只有一位牵头人。社区确认以后，在这里能看到是谁。"
  />
</template>
