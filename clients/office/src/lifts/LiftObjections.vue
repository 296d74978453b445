<script setup lang="ts">
import { computed } from 'vue'
import type { Schema } from '../api/client'
import CorrectButton from '../corrections/CorrectButton.vue'
import LineIcon from '../parts/LineIcon.vue'
import { CODES, day } from '../words'
import { isStanding, type Page } from './terms'

// Objections to the publicity, the cases that owners opened with 有意见, and what neighbours said in person.
// Those that wait for the office come first; a brief card shows only the first.
const props = defineProps<{ page: Page; objections?: Schema['ObjectionBody'][]; isBrief?: boolean }>()
defineEmits<{ more: []; changed: [] }>()

const answered = computed(() =>
  props.page.objections.items.filter(
    (c) =>
      !props.page.concerns.some(
        (open) => open.case_id === c.id || (c.status === 'merged' && open.filed_at === c.filed_at),
      ),
  ),
)
const all = computed(() =>
  [
    ...(props.objections ?? []).map((o) => ({
      id: o.id,
      text: o.text,
      source: `${o.label ?? o.from ?? ''} ${day(o.at)}对公示提出 · ${CODES.objection_status[o.status]}`,
      link: '/notices/' + props.page.publicity_notice_id,
      isOpen: isStanding(o),
    })),
    ...props.page.concerns.map((c) => ({
      id: c.case_id + c.filed_at,
      text: c.text,
      source: `${c.home} ${day(c.filed_at)}提出 · ${day(c.due_on)}前答复`,
      link: c.case_id ? '/complaints/' + c.case_id : undefined,
      isOpen: true,
    })),
    ...answered.value.map((c) => ({
      id: c.id,
      text: c.gist ?? '',
      source: `${day(c.filed_at)}提出 · ${CODES.complaint_status[c.status]}`,
      link: '/complaints/' + c.id,
      isOpen: false,
    })),
    ...[...props.page.hearings.items].reverse().map((h) => ({
      id: h.id,
      text: h.text,
      source: `${h.label || '其他邻居'} ${day(h.heard_on)}当面听取`,
      link: '',
      isOpen: false,
    })),
  ].sort((a, b) => Number(b.isOpen) - Number(a.isOpen)),
)
const open = computed((): number => all.value.filter((one) => one.isOpen).length)
const unlisted = computed((): number => props.page.objections.total - props.page.objections.items.length)
</script>

<template>
  <section v-if="all.length" class="card" aria-label="异议和意见">
    <h2>
      <LineIcon name="message-square-warning" />{{ objections?.length ? '异议' : '意见' }}
      <span v-if="open" class="tag wait">{{ open }} 件未处理</span>
      <button v-if="isBrief" class="link" @click="$emit('more')">全部 {{ all.length + unlisted }} 件</button>
    </h2>
    <div v-for="one in isBrief ? all.slice(0, 1) : all" :key="one.id">
      <p class="said" :class="{ brief: isBrief }">{{ one.text }}</p>
      <span class="soft">{{ one.source }}</span>
      <RouterLink v-if="one.link" :to="one.link">查看</RouterLink>
      <CorrectButton
        v-else-if="one.link === ''"
        :id="one.id"
        of="lift-hearings"
        :name="one.text"
        @corrected="$emit('changed')"
      />
    </div>
    <p v-if="unlisted && !isBrief" class="hint">较早的 {{ unlisted }} 件在投诉列表中。</p>
  </section>
</template>

<style scoped>
h2 > .link {
  margin-left: auto;
  font-size: 13px;
  font-weight: 400;
}
a {
  text-decoration: underline;
}
.said {
  margin: 6px 0 2px;
  padding-left: 12px;
  border-left: 3px solid #ecd5a6;
  overflow-wrap: anywhere;
}
.brief {
  display: -webkit-box;
  overflow: hidden;
  -webkit-box-orient: vertical;
  -webkit-line-clamp: 2;
}
a {
  margin-left: 14px;
}
</style>
