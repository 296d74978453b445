<script setup lang="ts">
import { reactive, shallowRef } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { useAction } from '../api/action'
import { loadAreas } from '../api/areas'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import KeptNote from '../drafts/KeptNote.vue'
import { useKept } from '../drafts/useKept'
import ActionNote from '../parts/ActionNote.vue'
import ImportPreview from '../parts/ImportPreview.vue'
import LoadState from '../parts/LoadState.vue'
import PageHead from '../parts/PageHead.vue'
import StepBar from '../parts/StepBar.vue'
import { count } from '../words'
import ImportCommunity, { NO_COMMUNITY } from './ImportCommunity.vue'
import ImportFigures from './ImportFigures.vue'
import ImportHomes from './ImportHomes.vue'
import OutlineBuildings, { type BuildingRow } from './OutlineBuildings.vue'
import StoreCard from './StoreCard.vue'

// Begins an estate without a list: the server writes its homes and previews them as an import.
type Report = Schema['StaffReportBody']

const route = useRoute()
const router = useRouter()
const first: BuildingRow = { label: '1栋', units: '', first_floor: 1, floors: '', doors: '' }
const form = reactive({ estate: '', community: '', buildings: [first] })
const kept = useKept('outline', form)
kept.open()
const report = shallowRef<Report>()
const { data: areas, failed, refresh } = useQuery(loadAreas)

const preview = useAction(async () => {
  const buildings = form.buildings.map((b) => ({
    ...b,
    units: Number(b.units),
    first_floor: Number(b.first_floor),
    floors: Number(b.floors),
  }))
  const body = { estate: form.estate, community: form.community === NO_COMMUNITY ? '' : form.community, buildings }
  report.value = await want(api.POST('/api/v1/staff/roster-imports/outline', { body }))
})

async function openEstate(_: number, done: Report): Promise<void> {
  kept.finish()
  if (route.path === '/estates/outline') await router.push('/estates/' + done.estates[0]!.id)
}
</script>

<template>
  <PageHead title="按楼栋建立小区">
    <template #crumb><RouterLink to="/estates">小区</RouterLink> / 按楼栋建立</template>
    <button v-if="report" @click="report = undefined">返回修改</button>
  </PageHead>
  <StepBar :steps="['填写楼栋', '核对', '存入名册']" :now="report ? 1 : 0" />
  <LoadState v-if="!report" :data="areas" :failed="failed" @again="refresh">
    <KeptNote :kept="kept" />
    <form v-if="areas" class="card outline" @submit.prevent="preview.run">
      <p>没有产权人名册，也可以先建立房屋、征询意愿。以后导入名册，产权人和面积会补到同一批房屋上。</p>
      <div class="form">
        <label>小区名称<input v-model.trim="form.estate" required maxlength="30" /></label>
        <ImportCommunity
          v-if="areas[0]?.type !== 'community'"
          :key="kept.turn"
          v-model="form.community"
          estate=""
          :communities="areas.filter((a) => a.type === 'community').map((a) => a.name)"
        />
      </div>
      <OutlineBuildings v-model="form.buildings" />
      <ActionNote :refused="preview.refused.value" />
      <p class="ends">
        <button class="go" :disabled="preview.busy.value">
          {{ preview.busy.value ? '正在生成…' : '生成房屋并核对' }}
        </button>
      </p>
    </form>
  </LoadState>
  <div v-else class="cols">
    <div class="stack">
      <p v-if="report.estates[0]?.id" class="told">
        名册里已有{{ report.estates[0].community }}{{ report.estates[0].name }}：只增加它没有的
        {{ count(report.changes.created) }} 户，已有的房屋不变。
      </p>
      <ImportPreview
        v-if="report.errors.length || report.warnings.length"
        class="card"
        :errors="report.errors"
        :warnings="report.warnings"
        row-name="房屋"
      />
      <section class="card">
        <h2>请核对门牌</h2>
        <ImportHomes :report="report" />
      </section>
    </div>
    <div class="stack">
      <ImportFigures :report="report" />
      <StoreCard :report="report" :overruled="[]" open-question="" @stored="openEstate" />
    </div>
  </div>
</template>

<style scoped>
.outline {
  display: grid;
  gap: 12px;
  max-width: 900px;
}
.cols {
  grid-template-columns: minmax(0, 1fr) 348px;
}
.stack {
  min-width: 0;
  grid-template-columns: minmax(0, 1fr);
}
</style>
