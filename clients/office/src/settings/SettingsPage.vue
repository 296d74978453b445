<script setup lang="ts">
import { computed } from 'vue'
import { useRoute } from 'vue-router'
import { may } from '../board/board'
import CommitteeRules from '../committees/CommitteeRules.vue'
import PageHead from '../parts/PageHead.vue'
import AreaTelephones from './AreaTelephones.vue'
import BarredAgents from './BarredAgents.vue'
import CaseRouting from './CaseRouting.vue'
import CountyProfile from './CountyProfile.vue'
import DepartmentList from './DepartmentList.vue'
import EmergencyNumbers from './EmergencyNumbers.vue'
import HolidayCalendar from './HolidayCalendar.vue'
import PublicityTerms from './PublicityTerms.vue'

// What an office sets once, and looks up the rest of the year. ?section= names the one that is shown.
const routes = may('complaints.routing')
const sections = [
  { code: 'contact', words: '电话和地址', isOffered: may('areas.read') },
  { code: 'emergency', words: '应急电话', isOffered: routes },
  { code: 'holidays', words: '节假日', isOffered: true },
  { code: 'departments', words: '部门', isOffered: routes },
  { code: 'routing', words: '投诉分派规则', isOffered: routes },
  { code: 'publicity', words: '公示期限', isOffered: may('notices.read') },
  { code: 'agents', words: '不能当代理人的', isOffered: routes && may('registry.edit') },
  { code: 'committees', words: '业委会', isOffered: may('management.settle') },
  { code: 'county', words: '县级设置', isOffered: true },
].filter(({ isOffered }) => isOffered)

const route = useRoute()
const shown = computed((): string => (sections.find(({ code }) => code === route.query.section) ?? sections[0]!).code)
</script>

<template>
  <PageHead title="设置" />
  <nav class="tabs of-page" aria-label="设置项目">
    <RouterLink
      v-for="{ code, words } in sections"
      :key="code"
      :to="{ query: { section: code } }"
      :class="{ on: code === shown }"
      :aria-current="code === shown && 'page'"
      replace
    >
      {{ words }}
    </RouterLink>
  </nav>
  <AreaTelephones v-if="shown === 'contact'" :may-edit="may('registry.edit')" />
  <EmergencyNumbers v-else-if="shown === 'emergency'" />
  <HolidayCalendar v-else-if="shown === 'holidays'" :may-edit="may('calendar.edit')" />
  <DepartmentList v-else-if="shown === 'departments'" />
  <CaseRouting v-else-if="shown === 'routing'" />
  <PublicityTerms v-else-if="shown === 'publicity'" :may-edit="routes" />
  <BarredAgents v-else-if="shown === 'agents'" />
  <CommitteeRules v-else-if="shown === 'committees'" :may-edit="may('management.set')" />
  <CountyProfile v-else :may-edit="may('county.manage')" />
</template>
