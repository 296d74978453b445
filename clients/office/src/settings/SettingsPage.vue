<script setup lang="ts">
import { ref } from 'vue'
import { useCounty } from '../api/areas'
import { session } from '../api/session'
import CommitteeRules from '../committees/CommitteeRules.vue'
import PageHead from '../parts/PageHead.vue'
import AreaTelephones from './AreaTelephones.vue'
import BarredAgents from './BarredAgents.vue'
import CountyProfile from './CountyProfile.vue'
import DepartmentList from './DepartmentList.vue'
import EmergencyNumbers from './EmergencyNumbers.vue'
import HolidayCalendar from './HolidayCalendar.vue'
import PublicityTerms from './PublicityTerms.vue'
import CaseRouting from './CaseRouting.vue'

// What an office sets once, and looks up the rest of the year.
const may = (right: string) => session.member!.rights.includes(right)
const { data: county, refresh } = useCounty()
const departmentChanges = ref(0) // the routing names them
</script>

<template>
  <PageHead title="设置" />
  <div class="cols">
    <CountyProfile v-if="county" :county="county" :may-edit="may('county.manage')" class="all" @saved="refresh" />
    <AreaTelephones v-if="may('areas.read')" :may-edit="may('registry.edit')" />
    <HolidayCalendar :may-edit="may('calendar.edit')" />
    <EmergencyNumbers v-if="may('complaints.routing')" :class="{ all: !may('registry.edit') }" />
    <BarredAgents v-if="may('complaints.routing') && may('registry.edit')" />
    <PublicityTerms v-if="may('notices.read')" :may-edit="may('complaints.routing')" class="all" />
    <CommitteeRules v-if="may('management.settle')" :may-edit="may('management.set')" class="all" />
    <template v-if="county && may('complaints.routing')">
      <DepartmentList :edits-shared="county.edits_shared" class="all" @changed="departmentChanges++" />
      <CaseRouting :key="departmentChanges" :edits-shared="county.edits_shared" class="all" />
    </template>
  </div>
</template>

<style scoped>
.cols { grid-template-columns: minmax(0, 1fr) minmax(0, 1fr); align-items: stretch; }
.all { grid-column: 1 / -1; }
</style>
