<script setup lang="ts">
import { computed, onScopeDispose, ref } from 'vue'
import { useRoute } from 'vue-router'
import { useAction } from '../api/action'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import type { StaffMember } from '../api/session'
import { isWithin, menuOf } from '../menu'
import { preloadPages } from '../router'
import { logOut } from '../session/reopen'
import { useStatus } from '../system/status'
import { CODES } from '../words'
import SearchBox from './SearchBox.vue'

const props = defineProps<{ member: StaffMember }>()
const route = useRoute()
const groups = menuOf(props.member)
const may = (right: string) => props.member.rights.includes(right)

const area = ref('')
if (may('areas.read')) api.GET('/api/v1/staff/areas').then(({ data }) => (area.value = data?.[0]?.name ?? ''), () => {})

// How much waits, beside the entry where it is done.
const todo = useQuery(async () => (may('todo.read') ? want(api.GET('/api/v1/staff/todo')) : undefined))
const minute = window.setInterval(todo.refresh, 60_000)
onScopeDispose(() => clearInterval(minute))
const status = useStatus(may('system.manage'))
const countOf = (code: string) => todo.data.value?.items.find((item) => item.code === code)?.count ?? 0
const counts = computed<Record<string, { count?: number; late?: boolean }>>(() => ({
  '/system': { count: status.data.value?.checks.filter((check) => check.level === 'warning').length },
  '/today': { count: (todo.data.value?.total ?? 0) - countOf('doors') }, // a door to visit is no task
  '/complaints': { count: countOf('cases_overdue'), late: true },
}))
const leaving = useAction(logOut)

const FIRST_SCREEN = 1000 // milliseconds that it has for itself
const later = window.setTimeout(() => preloadPages(groups.flat().map((entry) => entry.path)), FIRST_SCREEN)
onScopeDispose(() => clearTimeout(later))
</script>

<template>
  <aside class="nav">
    <div class="mark"><b>共缔</b><span>{{ area }}</span></div>
    <SearchBox v-if="may('search') && may('registry.read')" />
    <nav aria-label="主菜单">
      <template v-for="(group, i) in groups" :key="i">
        <hr v-if="i > 0" />
        <RouterLink v-for="entry in group" :key="entry.path" :to="entry.path" :class="{ on: isWithin(entry, route.path) }">
          {{ entry.words }}<em v-if="counts[entry.path]?.count" :class="{ late: counts[entry.path]!.late }">{{ counts[entry.path]!.count }}</em>
        </RouterLink>
      </template>
    </nav>
    <footer>
      <RouterLink to="/account">{{ member.name || member.username }}</RouterLink>
      <small>{{ CODES.role[member.role] }} · <button @click="leaving.run">退出</button></small>
      <small><a href="/manual/" target="_blank" rel="noopener">使用手册</a></small>
    </footer>
  </aside>
</template>

<style scoped>
.nav { position: sticky; top: 0; height: 100vh; overflow: auto; }
footer a { padding: 0; }
footer small { display: block; }
footer button { border: 0; background: none; padding: 0; color: inherit; font-size: inherit; }
</style>
