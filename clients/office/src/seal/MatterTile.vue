<script setup lang="ts">
import { computed } from 'vue'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import { LOGGED_BY_STREET, mayLogReceipts } from '../papers/receipts'
import ActionNote from '../parts/ActionNote.vue'
import type { IconName } from '../parts/icons'
import LineIcon from '../parts/LineIcon.vue'
import { isPoll, type Motion } from '../polls/poll'
import HomeNames from './HomeNames.vue'
import { findRemedy, linkToTyping, needsColleague, type Matter } from './matters'
import NoneCameButton from './NoneCameButton.vue'
import WriteOffButton from './WriteOffButton.vue'

// One open matter with its homes and its ways out.
const props = defineProps<{ motion: Motion; matter: Matter; isFirst: boolean }>()
defineEmits<{ changed: [] }>()
const ICONS: Partial<Record<Matter['code'], IconName>> = {
  papers_unentered: 'inbox',
  papers_untyped: 'inbox',
  paper_no_longer_late: 'clock',
  receipt_missing: 'clipboard-list',
  paper_unconfirmed: 'users',
  sheets_differ: 'users',
  answers_waiting: 'phone',
  correction_waiting: 'house',
  ending_waiting: 'users',
}
const page = '/motions/' + props.motion.id
const remedy = computed(() => findRemedy(props.motion, props.matter))

const advice = computed((): string => {
  const { code, own, staff } = props.matter
  const names = staff.map((member) => member.name).join('、')
  const byStreet = mayLogReceipts(props.motion) ? '' : LOGGED_BY_STREET
  switch (code) {
    case 'papers_unentered':
      return props.motion.paper_check === 'double' ? '录入以后，也要同事核对。' : '录入以后才计入。'
    case 'papers_untyped':
      return '收回了的，先登记张数再录入；没有收回的，点“没有纸质的”。' + byStreet
    case 'receipt_missing':
      return '登记证明是截止前收到的，才能计入。' + byStreet
    case 'paper_no_longer_late':
      return '请照着原件再录一遍；录错户的，撤回。'
    case 'paper_unconfirmed':
      return own ? '是您录入的。' : `${names}录入的，各人录的须由别人核对。`
    case 'sheets_differ':
      return `请业主在手机上选一张，或由${own ? '同事' : '没有录后一张的人'}对照原件确认先后。`
    case 'correction_waiting':
      return own ? '是您提出的，请同事登录复核。' : `${names}提出的，可以更正，也可以不更正。`
    case 'ending_waiting':
      return (own ? '是您登记的，请同事登录复核。' : `${names}登记的。`) + '复核通过的，这些票还要核实。'
    case 'owner_questioned':
      return '是产权人的，票照常计入；不是的，票还要核实。'
    case 'answers_waiting':
      return '核对以后才计入。'
    default:
      return '核实以后，作废或认定有效。'
  }
})

// A paper that its checker read differently waits for its typist, not for another check.
const misread = useQuery(async (): Promise<number> => {
  if (props.matter.code !== 'paper_unconfirmed') return 0
  const params = { path: { id: props.motion.id } }
  const { items } = await want(api.GET('/api/v1/staff/motions/{id}/readings', { params }))
  return new Set(items.map((reading) => reading.voter_id)).size
})
</script>

<template>
  <div class="matter" :data-matter="matter.code">
    <span class="badge desk-only"><LineIcon :name="ICONS[matter.code] ?? 'user-round-search'" /></span>
    <h3>{{ matter.message }}</h3>
    <p v-if="matter.homes.length" class="soft">
      <HomeNames :homes="matter.homes" :unit="isPoll(motion) ? '户' : '套'" />
    </p>
    <p class="soft">{{ advice }}</p>
    <p v-if="misread.data.value" class="amber">
      其中 {{ misread.data.value }} 张两人读得不一样。<RouterLink :to="linkToTyping(motion)">对照原件更正</RouterLink>
    </p>
    <ActionNote :refused="misread.failed.value" />
    <div class="others">
      <template v-if="matter.code === 'papers_unentered'">
        <WriteOffButton :motion="motion" @changed="$emit('changed')" />
        <RouterLink :to="page + '?tab=receipts'">{{
          matter.staff.length ? '查看要作废的登记' : '这批票登记前就录过了'
        }}</RouterLink>
      </template>
      <NoneCameButton
        v-else-if="matter.code === 'papers_untyped' && !motion.none_came && !isPoll(motion)"
        :id="motion.id"
        class="link"
        @said="$emit('changed')"
      />
    </div>
    <p v-if="needsColleague(matter)" class="way instead">请同事登录核对</p>
    <RouterLink v-else class="way button" :class="{ go: isFirst }" :to="remedy.link">
      <LineIcon :name="remedy.icon" /> {{ remedy.words }}
    </RouterLink>
  </div>
</template>

<style scoped>
.badge {
  display: grid;
  place-items: center;
  width: 46px;
  height: 46px;
  margin-bottom: 6px;
  border-radius: 12px;
  background: var(--brand-soft);
  color: var(--brand);
  font-size: 20px;
}
h3 {
  font-size: 19px;
}
.amber a {
  text-decoration: underline;
}
.others {
  display: flex;
  flex-wrap: wrap;
  gap: 4px 18px;
  margin-bottom: 6px;
}
.way {
  margin-top: auto;
  padding: 9px 14px;
  font-size: 15px;
  text-align: center;
}
.instead {
  border-radius: var(--radius);
  background: var(--wait-soft);
}
</style>
