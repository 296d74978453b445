<script setup lang="ts">
// The report once more before it goes up, beside what neighbours have reported already.
// Any report may be about a danger, so the tap sends it as it is.
import { computed, ref, watch } from 'vue'
import { call, type Schema } from '../../api/call'
import ChoiceButton from '../../parts/Choice.vue'
import Pictures from '../../parts/Pictures.vue'
import Screen from '../../parts/Screen.vue'
import { shrinking } from '../../platform/media'
import { replaceBy } from '../../platform/navigate'
import { onPageLoad } from '../../platform/params'
import { scrollPage } from '../../platform/screen'
import { isSecondTap, shieldFromSecondTap } from '../../platform/taps'
import TermsPrompt from '../../platform/TermsPrompt.vue'
import CallChoice from '../../report/CallChoice.vue'
import EmergencyNumbers from '../../report/EmergencyNumbers.vue'
import { onlyLateFiles, sendLateFiles } from '../../report/latefiles'
import { listPlaces, proposePlace, type Place } from '../../report/place'
import PlaceScreen from '../../report/PlaceScreen.vue'
import { useReading } from '../../report/reading'
import { useSending } from '../../report/sending'
import SendScreen from '../../report/SendScreen.vue'
import SpotScreen from '../../report/SpotScreen.vue'
import { readTelephone } from '../../report/telephone'
import { sayUpload, sendUp } from '../../use/files'
import { readSeenHome } from '../../use/home'
import { useQuery } from '../../use/query'
import { finishRecording, mostPictures, photos, recording, releaseMicrophoneOnLeave, removeVoice, report, speak, voice, voiceTrouble } from '../../use/report'
import { ownCaseOf, sayLacking, withoutTerms, type Filed, type FilingAnswer } from '../../words/complaint'
import { hasWords, type Wordless } from '../../words/danger'
import { near } from '../../words/dates'
import { sayWhoReads } from '../../words/readers'

const sameThing = '邻居反映过这些，您遇到的是同一件吗？'
const aboutCommunity = '这是对社区的意见，请街道答复'
const keepSecret = '请为我保密'
const longestText = 2000
const { pictures, ids, take, send, remove } = photos
releaseMicrophoneOnLeave()
const me = useQuery(() => 'me', () => call('get', '/api/v1/me', {}))
const home = readSeenHome() // serves until the account has loaded, and without a line
const bindings = computed(() => me.data.value?.bindings ?? home?.homes ?? [])
const isStranger = computed(() => !bindings.value.length) // everybody else agreed to the terms when binding
const knownPhone = computed(() => (me.data.value ?? home)?.phone_masked)
const at = computed(() => report.at ?? proposePlace(bindings.value))
const area = () => ({ estate_id: at.value?.estate_id, street_code: at.value?.street_code })
const place = computed({
  get: () => report.place ?? at.value?.stairwell ?? '',
  set: (typed) => (report.place = typed),
})
const where = computed(() => (at.value ? `${at.value.name} ${place.value}` : '还没有选地方'))
const choosing = ref<'place' | 'spot'>()
const { reading, read } = useReading(() => report.text, area)
const filing = useSending(() => 'report', showFiled)
const filed = ref<Filed>()
const wordless = ref<Wordless>() // what was sent, if it has no words
const lacking = ref({ place: false, phone: false })
const like = ref<Schema['ComplaintsNearbyCase'][]>([])
const met = ref('') // the neighbour's case that one has met too
const join = useSending(() => 'report.met.' + met.value, joined)
const tapped = computed(() => (report.injury ? ('injury' as const) : undefined))
const handler = computed(() => {
  if (!at.value) return '没选地方也能交，街道会来问'
  if (report.aboutCommunity) return ''
  const items = reading.value?.items ?? []
  if (!items.length || !at.value?.estate_id) return ''
  return items.some((s) => s.close) ? '街道看了再定谁办' : `交给${items[0].department.name}办`
})
const whoReads = computed(() => sayWhoReads(report))
const failed = computed(() => photos.failed.value || !!voice.value?.failed)
const files = computed(() => [...pictures.value, ...(voice.value ? [voice.value] : [])])
const ready = computed(() => !shrinking.value && (!!report.text.trim() || report.injury || recording.value || files.value.some((f) => !f.refused)))
const empty = computed(() => !report.text.trim() && !voice.value && !pictures.value.length)
const who = computed(() => {
  const attached = [voice.value && '录音', pictures.value.length && `${pictures.value.length}张照片`].filter(Boolean)
  if (attached.length) return `${attached.join('和')}在下面`
  return empty.value ? '反映问题' : '这是您说的，不对可以改'
})
const question = computed(() => (empty.value ? '写下出了什么事' : '这样交上去，行吗？'))
const button = computed(() => {
  if (shrinking.value) return '正在处理照片'
  const act = ready.value && files.value.some((f) => f.refused) ? '没传上的不要了，交上去' : '交上去'
  return isStranger.value ? '同意条款，' + act : act
})

onPageLoad(async () => {
  if (!report.text) Object.assign(report, { at: undefined, place: undefined }) // of a report that was given up
  await me.show()
  findLike()
})
watch(reading, (found) => found && !filing.unsent && findLike())
/** findLike asks what neighbours of the same building have reported, once the words say so of the same kind. */
async function findLike() {
  const id = at.value?.estate_id
  if (!id || !bindings.value.some((b) => b.estate_id === id && b.status === 'verified')) return
  const ask = { path: { id }, query: { building: place.value, category: reading.value?.items[0]?.category } }
  const found = await call('get', '/api/v1/estates/{id}/like-complaints', ask).catch(() => undefined)
  if (id === at.value?.estate_id) like.value = found?.items.filter((c) => c.category !== 'other').slice(0, 3) ?? [] // 其他 tells nothing
}
function toggle(mark: 'injury' | 'aboutCommunity') {
  if (!isSecondTap(mark)) report[mark] = !report[mark]
}
function toggleSecret() {
  if (isSecondTap('secret')) return
  report.secret = !report.secret
  if (!report.secret) return
  shieldFromSecondTap()
  scrollPage(340) // on a small phone the line on who reads what stands behind the foot
}
/** meToo joins a neighbour's case, with whatever she has written, recorded or photographed. */
function meToo(id: string) {
  if (filing.unsent || join.unsent) return
  met.value = id
  if (!empty.value || recording.value) return sendReport(id)
  join.submit('您也遇到的', 'report/check', 'post', '/api/v1/complaints/{id}/me-too', { path: { id }, body: { danger: tapped.value } })
}
function joined() {
  report.injury = false
  replaceBy('report/case', { id: met.value, fresh: '1' })
}
const placeOf = (c: Schema['ComplaintsNearbyCase']) => `${near(c.filed_at)}，${c.building || '小区里'}` + (c.me_too ? `，还有${c.me_too}位邻居也遇到` : '')
function choosePlace(chosen: Place) {
  choosing.value = undefined
  if (at.value?.stairwell && report.place?.startsWith(at.value.stairwell))
    report.place = chosen.stairwell + report.place.slice(at.value.stairwell.length)
  report.at = chosen
  like.value = []
  findLike()
}
function keepSpot() {
  choosing.value = undefined
  findLike()
}
/** composeText gives every report some content, and passes a mistyped number on: the office may still make it out. */
function composeText(): string {
  let text = report.text.trim()
  if (!text && report.injury) text = '有人可能受伤'
  if (!text && !files.value.some((f) => f.id)) text = onlyLateFiles
  if (lacking.value.phone && report.phone) text += `\n（留的电话号码有误：${report.phone}）`
  return text.slice(0, longestText)
}
const handIn = () => sendReport()
/** sendReport files the report, into the neighbour's case of the given id if there is one. */
async function sendReport(neighboursId?: string) {
  if (recording.value) await finishRecording()
  if (!ready.value || recording.value || filing.unsent || filed.value) return
  const needsPhone = report.callable && !knownPhone.value
  const phone = needsPhone ? readTelephone(report.phone) : undefined
  lacking.value = { place: !at.value?.estate_id && !place.value, phone: needsPhone && !phone }
  const body = {
    text: composeText(),
    place: place.value,
    file_ids: ids.value,
    voice_id: voice.value?.id,
    danger: tapped.value,
    secret: report.secret || undefined,
    about_community: report.aboutCommunity || undefined,
    contact: report.callable ? ('phone' as const) : undefined,
    phone,
  }
  const isWordless = files.value.length > 0 && !hasWords(report.text) && !report.injury
  wordless.value = isWordless ? (voice.value ? 'voice' : 'photos') : undefined
  if (neighboursId)
    filing.submit('您说的', 'report/check', 'post', '/api/v1/complaints/{id}/me-too', { path: { id: neighboursId }, body })
  else filing.submit('您说的', 'report/check', 'post', '/api/v1/complaints', { body: { ...body, ...area() } })
  if (voice.value) sendLateFiles('report', 'voice', [voice.value])
  sendLateFiles('report', 'photos', pictures.value)
  read()
}
function showFiled(answer: FilingAnswer) {
  const it = ownCaseOf(answer)
  if (!it) return met.value ? joined() : replaceBy('report/list')
  filed.value = it
  if (it.estate_id) lacking.value.place = false
  if (!it.danger && !it.unchecked) openCase()
}
const openCase = () => replaceBy('report/case', { id: filed.value?.id, fresh: '1', nophone: lacking.value.phone ? '1' : '' })
</script>
<template>
  <SendScreen
    v-if="filed || filing.unsent || join.unsent"
    title="反映问题"
    :sending="join.unsent ? join : filing"
    :filed="filed"
    :expected="reading?.danger ?? tapped"
    :numbers="reading?.emergency_numbers"
    :estate="at?.estate_id"
    :wordless="wordless"
    :note="sayLacking(lacking.place, lacking.phone)"
    @done="openCase"
  />
  <PlaceScreen v-else-if="choosing === 'place'" :known="listPlaces(bindings)" :chosen="at?.name" @choose="choosePlace" @spot="choosing = 'spot'" @back="choosing = undefined" />
  <SpotScreen v-else-if="choosing === 'spot'" v-model="place" :within="at?.name ?? ''" @done="keepSpot" />
  <Screen v-else title="反映问题" :who="who" :aloud="[question, report.text, where, '有人可能受伤', '可以给我打电话', keepSecret, whoReads, aboutCommunity, ...(like.length ? [sameThing, ...like.flatMap((c) => [c.category_label, placeOf(c)])] : [])]">
    <view class="ask">{{ question }}</view>
    <view class="field said">
      <textarea
        v-model="report.text"
        class="input words"
        aria-label="出了什么事"
        :maxlength="longestText"
        placeholder-class="hint"
        placeholder="出了什么事"
        @blur="read"
      />
    </view>
    <view class="paper list where">
      <button class="row" @click="choosing = 'place'">
        <view>
          <view class="small">在哪里</view>
          <view class="strong">{{ where }}</view>
        </view>
      </button>
    </view>
    <ChoiceButton label="有人可能受伤" :note="report.injury ? '按急事办。要救人，先打120' : ''" many :on="report.injury" @choose="toggle('injury')" />
    <CallChoice :known="knownPhone" />
    <ChoiceButton :label="keepSecret" many :on="report.secret" @choose="toggleSecret" />
    <view class="small who-reads" role="status">{{ whoReads }}</view>
    <button v-if="voice?.failed" class="more now" aria-live="assertive" @click="sendUp(voice)">录音没传上去，再传一次 ›</button>
    <view v-else-if="voice" class="lead" role="status">{{ voice.id ? '录音已经传上去了' : '录音' + sayUpload(voice) }}</view>
    <button v-if="voice" class="more" @click="removeVoice">不要这段录音</button>
    <view v-if="voiceTrouble" class="lead now">{{ voiceTrouble }}</view>
    <Pictures :pictures="pictures" :most="mostPictures" @take="take" @send="send" @remove="remove" />
    <EmergencyNumbers v-if="failed" />
    <view class="pair more-said">
      <button class="do calm" aria-live="polite" @click="speak">
        {{ recording ? '说完了' : voice ? '重新说' : '说几句' }}
      </button>
      <button class="do calm" @click="take">拍张照片</button>
    </view>
    <ChoiceButton :label="aboutCommunity" note="社区看不到这件事" many :on="report.aboutCommunity" @choose="toggle('aboutCommunity')" />
    <template v-if="like.length">
      <view class="part">{{ sameThing }}</view>
      <view class="paper list first">
        <button v-for="c in like" :key="c.id" class="row still" @click="meToo(c.id)">
          <view>
            <view class="strong">{{ c.category_label }}</view>
            <view class="small">{{ placeOf(c) }}</view>
          </view>
          <view class="good met">我也遇到</view>
        </button>
      </view>
    </template>
    <template #foot>
      <view v-if="handler" class="say soft">{{ handler }}</view>
      <TermsPrompt v-if="isStranger" :instead="withoutTerms" compact />
      <button :class="['do', ready ? '' : 'off']" @click="handIn">{{ button }}</button>
    </template>
  </Screen>
</template>
<style>
.phone .where { margin-top: 10px; }
.phone .where ~ .choice, .phone .call-choice .choice { min-height: 64px; margin-top: 6px; padding-top: 6px; padding-bottom: 6px; } /* 请为我保密 stays in sight */
.phone .said .input.words { min-height: 106px; }
.said { margin-top: 14px; }
.who-reads { margin-top: 8px; }
.met { flex: none; }
.more-said { margin-top: 12px; }
</style>
