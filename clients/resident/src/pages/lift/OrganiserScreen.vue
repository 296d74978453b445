<script setup lang="ts">
// The organiser's own page: one thing to do, the doors, and a text for the group.
import { computed } from 'vue'
import LiftStage from '../../parts/LiftStage.vue'
import ListRow from '../../parts/ListRow.vue'
import Screen from '../../parts/Screen.vue'
import { copyText } from '../../platform/clipboard'
import { showDialog } from '../../platform/dialog'
import { go } from '../../platform/navigate'
import { openPaper } from '../../use/files'
import { listLandings, type Lead } from '../../words/organiser'

const props = defineProps<{ lead: Lead; strip: string; refused: string }>()
defineEmits<{ quit: [] }>()
defineOptions({ options: { virtualHost: true } })
const next = computed(() => props.lead.next!)
const rooms = computed(() => next.value.rooms?.join('、') ?? '')
const landings = computed(() => listLandings(props.lead))
const mustTry = computed(() => next.value.code === 'try_prices')

const openTrial = () => go('lift/trial', { id: props.lead.unit_id, home: props.lead.property_id })
const openPlan = () => go('lift/share', { id: props.lead.plan_id, home: props.lead.property_id })
const printSheet = () => openPaper(`/api/v1/lift-plans/${props.lead.plan_id}/agreement.pdf?blank_sheet=true`)

function copyForGroup(): void {
  const content = next.value.group_text
  copyText(content, () => showDialog({ title: '复制好了，到群里粘贴', content, confirm: '知道了' }))
}
</script>
<template>
  <Screen title="我牵头的电梯" :who="lead.label" :aloud="[next.title, rooms, next.hint]" :strip="strip">
    <LiftStage v-if="lead.way" :way="{ ...lead.way, detail: undefined }" />
    <view class="paper lift-task">
      <view class="headline">{{ next.title }}{{ rooms ? '：' : '' }}</view>
      <view v-if="rooms" class="sub">{{ rooms }}</view>
      <view>{{ next.hint }}</view>
      <view v-for="landing in landings" :key="landing[0].room" class="landing">
        <view
          v-for="door in landing"
          :key="door.room"
          :class="['landing-door', door.state === 'open' ? 'door-open' : '', door.state === 'free' ? 'door-free' : '']"
        >
          <view>{{ door.room }}</view>
          <view class="door-state">{{ door.state === 'done' ? '✓ ' : '' }}{{ door.words }}</view>
        </view>
      </view>
      <view v-if="rooms" class="small landing-note">纸上办的、刚交的，社区核对后才算</view>
    </view>
    <view v-if="next.code === 'ask_signatures'" class="paper list lift-rows">
      <ListRow icon="fileText" head="看方案" line="签好的纸，请交给社区" @open="openPlan" />
    </view>
    <slot />
    <template #foot>
      <view v-if="refused" class="say now">{{ refused }}</view>
      <view v-else class="say">{{ rooms ? '群里只说还差几户，不写门牌' : '发到群里的话，不写门牌' }}</view>
      <view class="pair">
        <button v-if="next.code === 'ask_signatures'" class="do calm" @click="printSheet">打印签字表</button>
        <button v-else-if="lead.plan_id" class="do calm" @click="openPlan">看方案</button>
        <button v-else :class="['do', mustTry ? '' : 'calm']" @click="openTrial">算一算</button>
        <button :class="['do', mustTry ? 'calm' : '']" @click="copyForGroup">发到群里</button>
      </view>
      <button class="more organiser-quit" @click="$emit('quit')">不当牵头人了</button>
    </template>
  </Screen>
</template>
<style>
.landing {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(6.8em, 1fr));
  gap: 4px 6px;
  margin-top: 4px;
}
.landing-door {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  justify-content: space-between;
  padding: 0 10px;
  border: 2px solid transparent;
  border-radius: 6px;
  background: var(--brand-soft);
  color: var(--brand-deep);
  line-height: 1.4;
}
.door-open {
  border-color: var(--wait);
  background: var(--wait-soft);
  color: #7a4d08;
  font-weight: 700;
}
.door-free {
  background: var(--ground);
  color: var(--ink-2);
}
.door-state {
  font-size: var(--side);
}
.landing-note {
  margin-top: 6px;
}
</style>
