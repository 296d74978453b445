<script setup lang="ts">
// What the code of a stairwell, building or estate shows somebody who has no verified home there.
import { computed } from 'vue'
import type { Schema } from '../../api/call'
import ListRow from '../../parts/ListRow.vue'
import Screen from '../../parts/Screen.vue'
import SponsorLine from '../../parts/SponsorLine.vue'
import { go, goHome } from '../../platform/navigate'
import type { Binding } from '../../use/request'
import { findHome } from '../../use/scanned'
import { day } from '../../words/dates'
import { sayHappening } from '../../words/notice'
import { sayRequest } from '../../words/request'
import OutageRows from './OutageRows.vue'

const props = defineProps<{ place: Schema['PublicCodeBody']; pending?: Binding; strip?: string }>()
defineOptions({ options: { virtualHost: true } })
const outages = computed(() => props.place.outages)
const outagesHead = computed(() => (outages.value.length ? '停水停电' : '现在没有停水停电的通知'))
const aloud = computed(() => [
  props.place.at.estate,
  outagesHead.value,
  ...outages.value.flatMap((outage) => [outage.title, sayHappening(outage)]),
  ...props.place.notices.map((notice) => notice.title),
])
</script>
<template>
  <Screen
    :title="place.community"
    first
    :who="place.at.building + place.at.unit || '欢迎您'"
    :aloud="aloud"
    :strip="strip"
  >
    <view class="ask">{{ place.at.estate }}</view>
    <view class="part">{{ outagesHead }}</view>
    <OutageRows :outages="outages" />
    <view class="paper list">
      <ListRow
        v-for="notice in place.notices"
        :key="notice.id"
        icon="fileText"
        :head="notice.title"
        :line="`公示到${day(notice.ends_on)}`"
        @open="go('text/index', { notice: notice.id })"
      />
      <ListRow icon="messageSquareWarning" head="反映问题" @open="go('report/say')" />
    </view>
    <view v-if="place.at.telephone" class="lead">社区电话 {{ place.at.telephone }}</view>
    <button v-if="!pending" class="more" @click="goHome">去首页 ›</button>
    <SponsorLine :site="place.site" />
    <template #foot>
      <view class="say">{{ pending ? sayRequest(pending).head : '找到了就能看全部公告' }}</view>
      <button v-if="pending" class="do" @click="goHome">去首页</button>
      <button v-else class="do" @click="findHome()">找到您家</button>
    </template>
  </Screen>
</template>
