<script setup lang="ts">
// 算一算: what each floor would pay at a price. Nothing is stored unless the organiser hands it to the community.
import { computed, onUnmounted, reactive, ref, watch } from 'vue'
import { call, Refused, Unanswered, type Schema } from '../../api/call'
import Choice from '../../parts/Choice.vue'
import NotHandedIn from '../../parts/NotHandedIn.vue'
import Opening from '../../parts/Opening.vue'
import Screen from '../../parts/Screen.vue'
import { go, goBack, returnTo } from '../../platform/navigate'
import { onPageLoad } from '../../platform/params'
import { sumInputType } from '../../platform/sumInput'
import { useOrganiser } from '../../use/organiser'
import { useWrite } from '../../use/write'
import { yuan } from '../../words/amounts'
import { readWan, roundEstimate, writeWan } from '../../words/organiser'

const title = '算一算'
const PAUSE = 400 // milliseconds after the last key
const CAVEATS = ['还没算给一楼的补偿。', '补贴要等装好才发，可能要各家先垫。']
const place = reactive<{ unit_id: string; property_id?: string }>({ unit_id: '' })
const { lead, failed, show } = useOrganiser(() => place)
const params = computed(() => ({ id: place.unit_id, home: place.property_id }))
const write = reactive(
  useWrite(
    () => 'trial.' + place.unit_id,
    () => returnTo('lift/organiser', params.value),
  ),
)
const typed = reactive({ cost: '', subsidy: '' })
const presetId = ref<string>()
const isChoosing = ref(false)
const result = ref<Schema['ResidentTrialBody']>()
const failure = ref<Refused | Unanswered>()
const isCurrent = ref(false) // the result belongs to what is typed

const preset = computed(() => lead.value?.presets.find(({ id }) => id === presetId.value) ?? lead.value?.presets[0])
const unreadable = computed(() => readWan(typed.cost).problem ?? readWan(typed.subsidy).problem)
const problem = computed(() => unreadable.value ?? failure.value?.message)
const prices = computed(() => {
  const cost = readWan(typed.cost).value
  if (!cost || unreadable.value) return undefined
  const subsidy = readWan(typed.subsidy).value ?? 0
  return { cost_fen: cost, subsidy_fen: subsidy, preset_id: preset.value?.id, property_id: place.property_id }
})
const floors = computed(() => {
  const all = result.value?.floors ?? []
  const most = Math.max(1, ...all.map((floor) => floor.each_fen))
  return [...all].reverse().map(({ floor, each_fen: fen }) => ({
    name: floor < 0 ? `地下${-floor}层` : `${floor}楼`,
    sum: fen ? yuan(roundEstimate(fen)) : '不出钱',
    width: (100 * fen) / most + '%',
    isOwn: floor === result.value!.own_floor,
  }))
})
const mayPropose = computed(() => lead.value?.role === 'organiser' && !lead.value.plan_id)
const aloud = computed(() => [
  problem.value ?? '每户大约出',
  ...floors.value.map(({ name, sum, isOwn }) => `${name}${isOwn ? '，您家' : ''}，${sum}`),
  ...CAVEATS,
])

let latest = 0 // a slow answer must not replace a newer one
let timer: ReturnType<typeof setTimeout> | undefined

async function compute(): Promise<void> {
  const turn = ++latest
  try {
    const path = { unit_id: place.unit_id }
    const body = prices.value
    const answer = body && (await call('post', '/api/v1/units/{unit_id}/lift-trial', { path, body }))
    if (turn !== latest) return
    result.value = answer
    failure.value = undefined
    isCurrent.value = !!answer
  } catch (e) {
    if (!(e instanceof Refused || e instanceof Unanswered)) throw e
    if (turn !== latest) return
    result.value = undefined
    failure.value = e
  }
}

function computeSoon(): void {
  latest++
  isCurrent.value = false
  clearTimeout(timer)
  timer = setTimeout(compute, PAUSE)
}

function choose(id: string): void {
  presetId.value = id
  isChoosing.value = false
}

function propose(): void {
  if (!isCurrent.value) return
  const body = { ...prices.value!, propose: true }
  write.submit('您的试算', 'lift/trial', 'post', '/api/v1/units/{unit_id}/lift-trial', {
    path: { unit_id: place.unit_id },
    body,
  })
}

watch(() => JSON.stringify(prices.value), computeSoon)
watch(lead, (now) => {
  if (!now?.estimate || typed.cost || typed.subsidy) return
  typed.cost = writeWan(now.estimate.cost_fen)
  typed.subsidy = writeWan(now.estimate.subsidy_fen)
  presetId.value = now.estimate.preset_id
})
onUnmounted(() => clearTimeout(timer))
onPageLoad((page) => {
  place.unit_id = page.id ?? ''
  place.property_id = page.home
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
  <Screen v-else-if="isChoosing" :title="title" :who="lead.label" step="table" inner @back="isChoosing = false">
    <view class="ask">按哪个办法分？</view>
    <Choice
      v-for="table in lead.presets"
      :key="table.id"
      :label="table.name"
      :on="table.id === preset?.id"
      @choose="choose(table.id)"
    />
  </Screen>
  <Screen v-else :title="title" :who="lead.label" :aloud="aloud" step="prices">
    <view class="pair">
      <view>
        <view class="strong">总价</view>
        <view class="trial-field">
          <input
            v-model="typed.cost"
            class="input"
            aria-label="总价，万元"
            :type="sumInputType()"
            inputmode="decimal"
          />
          <view class="trial-unit" aria-hidden="true">万元</view>
        </view>
      </view>
      <view>
        <view class="strong">补贴</view>
        <view class="trial-field">
          <input
            v-model="typed.subsidy"
            class="input"
            aria-label="补贴，万元"
            :type="sumInputType()"
            inputmode="decimal"
          />
          <view class="trial-unit" aria-hidden="true">万元</view>
        </view>
      </view>
    </view>
    <view class="paper lift-task" aria-live="polite">
      <view class="strong">每户大约出</view>
      <view v-if="preset" class="small">按“{{ preset.name }}”分</view>
      <view v-if="problem" class="lead now">{{ problem }}</view>
      <view v-else-if="!result" class="lead plain">{{ prices ? '正在算' : '填上总价，就能看到每层出多少。' }}</view>
      <template v-else>
        <view
          v-for="floor in floors"
          :key="floor.name"
          :class="['trial-floor', floor.isOwn ? 'own-floor' : '', isCurrent ? '' : 'outdated']"
        >
          <view>{{ floor.name }}</view>
          <view
            ><view class="trial-bar" :style="{ width: floor.width }">{{ floor.isOwn ? '您家' : '' }}</view></view
          >
          <view class="trial-sum">{{ floor.sum }}</view>
        </view>
      </template>
      <button v-if="failure instanceof Unanswered" class="more" @click="compute">再算一次 ›</button>
    </view>
    <view class="trial-caveats">
      <view v-for="caveat in CAVEATS" :key="caveat" class="small">{{ caveat }}</view>
    </view>
    <button v-if="lead.presets.length > 1" class="more" @click="isChoosing = true">换一个分法 ›</button>
    <template #foot>
      <view v-if="write.slow" class="say strong">网慢，还在交。不用再按</view>
      <view v-else-if="write.refused" class="say now">{{ write.refused }}</view>
      <view v-else-if="mayPropose" class="say">不是答应出钱。按了才保存，给邻居看</view>
      <view v-else class="say">只是算算，不保存，也不是答应出钱</view>
      <button v-if="mayPropose" :class="['do', isCurrent && !write.running ? '' : 'off']" @click="propose">
        交给社区起草方案
      </button>
      <button v-else-if="lead.may_volunteer" class="do" @click="go('lift/organiser', params)">我愿意牵头</button>
      <button v-else class="do" @click="goBack">好了</button>
    </template>
  </Screen>
</template>
<style>
.trial-field {
  position: relative;
}
.phone .trial-field .input {
  padding-right: 2.2em;
  padding-left: 12px;
  font-weight: 700;
}
.trial-unit {
  position: absolute;
  top: 50%;
  right: 10px;
  font-size: var(--side);
  pointer-events: none;
  transform: translateY(-50%);
}
.trial-floor {
  display: grid;
  grid-template-columns: minmax(2.2em, auto) 1fr minmax(5em, auto);
  gap: 8px;
  align-items: center;
  margin: 0 -8px;
  padding: 0 8px;
  border-radius: 8px;
  white-space: nowrap;
}
.trial-floor.outdated {
  opacity: 0.5;
}
.trial-bar {
  min-height: 14px;
  border-radius: 4px;
  background: #c5d3d3;
}
.trial-sum {
  text-align: right;
}
.trial-floor.own-floor {
  padding-top: 4px;
  padding-bottom: 4px;
  background: var(--brand-soft);
  color: var(--brand-deep);
  font-weight: 700;
}
.own-floor .trial-bar {
  min-width: 2.8em;
  background: var(--brand);
  color: #fff;
  font-size: var(--side);
  text-indent: 0.4em;
}
.trial-caveats {
  margin-top: 6px;
}
</style>
