<script setup lang="ts">
import { computed, onScopeDispose, ref } from 'vue'
import { useRoute } from 'vue-router'
import { useAction } from '../api/action'
import { api } from '../api/client'
import type { StaffMember } from '../api/session'
import { findCurrent, menuOf, type Entry } from '../menu'
import { preloadPages } from '../router'
import { logOut } from '../session/reopen'
import { useStatus } from '../system/status'
import MenuDangers from '../today/MenuDangers.vue'
import { badges, followSummary } from '../today/summary'
import { CODES } from '../words'
import LineIcon from './LineIcon.vue'
import SearchBox from './SearchBox.vue'

const props = defineProps<{ member: StaffMember }>()
const route = useRoute()
const { front, more } = menuOf(props.member)
const showsMore = ref(false)
const may = (right: string) => props.member.rights.includes(right)

const area = ref('')
if (may('areas.read')) api.GET('/api/v1/staff/areas').then(({ data }) => (area.value = data?.[0]?.name ?? ''), () => {})

// How much waits, beside the entry where it is done.
if (may('todo.read')) followSummary()
const status = useStatus(may('system.manage'))
const counts = computed<Record<string, { count?: number; late?: boolean }>>(() => ({
  '/system': { count: status.data.value?.checks.filter((check) => check.level === 'warning').length },
  '/today': { count: badges.value?.tasks },
  '/complaints': { count: badges.value?.overdue_cases, late: true },
}))
const countUnder = (entries: Entry[]): number => entries.reduce((sum, e) => sum + (counts.value[e.path]?.count ?? 0), 0)
const current = computed(() => findCurrent({ front, more }, route.path))
const isUnderMore = computed(() => more.some((entry) => entry === current.value))
const leaving = useAction(logOut)

const FIRST_SCREEN = 1000 // milliseconds that it has for itself
const later = window.setTimeout(() => preloadPages(front.map((entry) => entry.path)), FIRST_SCREEN)
onScopeDispose(() => clearTimeout(later))
</script>

<template>
  <aside class="nav">
    <div class="mark"><b>共缔</b><span>{{ area }}</span></div>
    <SearchBox :member="member" />
    <nav aria-label="主菜单">
      <template v-for="(group, i) in [front, showsMore ? more : []]" :key="i">
        <template v-if="i > 0 && more.length">
          <hr />
          <button type="button" :class="{ on: isUnderMore && !showsMore }" :aria-expanded="showsMore" @click="showsMore = !showsMore">
            <LineIcon name="ellipsis" />更多<em v-if="!showsMore && countUnder(more)">{{ countUnder(more) }}</em>
          </button>
        </template>
        <template v-for="entry in group" :key="entry.path">
          <RouterLink :to="entry.path" :class="{ on: entry === current, under: i > 0 }" @click="showsMore = i > 0">
            <LineIcon :name="entry.icon" />{{ entry.words }}<em v-if="counts[entry.path]?.count" :class="{ late: counts[entry.path]!.late }">{{ counts[entry.path]!.count }}</em>
          </RouterLink>
        </template>
      </template>
    </nav>
    <MenuDangers />
    <footer>
      <RouterLink to="/account">{{ member.name || member.username }}</RouterLink>
      <small>{{ CODES.role[member.role] }} · <button @click="leaving.run">退出</button></small>
      <small><a href="/manual/" target="_blank" rel="noopener">使用手册</a></small>
    </footer>
  </aside>
</template>

<style scoped>
.nav { position: sticky; top: 0; z-index: 11; height: 100vh; overflow: auto; }
nav button { display: flex; align-items: center; gap: 10px; width: 100%; padding: 8px 18px; border: 0; border-radius: 0; background: none; color: inherit; }
nav button.on { background: rgba(255, 255, 255, .13); color: #fff; box-shadow: inset 3px 0 #fff; font-weight: 600; }
nav button:focus-visible { outline-color: #fff; outline-offset: -2px; }
@media (min-width: 961px) {
  nav a { gap: 10px; padding: 8px 18px; }
  nav a.under { padding: 2px 18px; }
  nav em { margin-left: auto; }
  nav .icon { font-size: 15.5px; }
}
@media (min-width: 961px) and (min-height: 740px) {
  nav a, nav button { padding: 10px 18px; }
}
@media (max-width: 600px) {
  nav .icon { display: none; }
}
@media (max-width: 960px) {
  nav button { flex: none; gap: 6px; width: auto; padding: 6px 12px; }
}
footer a { padding: 0; }
footer small { display: block; }
footer button { border: 0; background: none; padding: 0; color: inherit; font-size: inherit; }
</style>
