<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
import { useAction } from '../api/action'
import { api, want } from '../api/client'
import { saveFile } from '../api/files'
import { useQuery } from '../api/query'
import ActionNote from '../parts/ActionNote.vue'
import FormDialog from '../parts/FormDialog.vue'
import LoadState from '../parts/LoadState.vue'
import PageHead from '../parts/PageHead.vue'
import CorrectButton from '../corrections/CorrectButton.vue'
import EndingList from '../endings/EndingList.vue'
import EstatePlaces from './EstatePlaces.vue'
import EstateRelocation from './EstateRelocation.vue'
import { area, count, fullDay } from '../words'
import EstateAffairs from './EstateAffairs.vue'
import EstateFindings from './EstateFindings.vue'
import EstateManagement from './EstateManagement.vue'
import DownloadButton from '../parts/DownloadButton.vue'

// An estate as a whole: what goes on in it, what was found of it, and who looks after it.
const props = defineProps<{ id: string }>()
const params = { path: { id: props.id } }
const estate = useQuery(() => want(api.GET('/api/v1/staff/estates/{id}/page', { params })))
const e = computed(() => estate.data.value?.estate)
const consent = useAction(() => saveFile(api.GET('/api/v1/staff/estates/{id}/consent.pdf', { params, parseAs: 'blob' }), e.value!.name + '居民同意情况.pdf'))

const corrections = ref(0) // the cards with papers load again after each
const changing = ref(false)
const form = reactive({ built_year: 0, accepted_on: '', reason: '' })
function change() {
  Object.assign(form, { built_year: e.value!.built_year ?? 1995, accepted_on: e.value!.accepted_on })
  changing.value = true
}
async function store() {
  await want(api.PATCH('/api/v1/staff/estates/{id}', { params, body: { built_year: form.built_year, reason: form.reason, accepted_on: form.accepted_on } }))
  await estate.refresh()
}
</script>

<template>
  <LoadState :data="e" :failed="estate.failed.value" thing="这个小区" @again="estate.refresh">
    <template v-if="e">
      <PageHead :title="e.name" :lead="[e.community, e.built_year ? e.built_year + ' 年建成' : '建成年份不详', `${count(e.properties)} 套 ${area(e.area_m2)} ㎡`].filter(Boolean).join(' · ')">
        <template #crumb><RouterLink to="/estates">小区与名册</RouterLink></template>
        <button v-if="!e.retired_at" @click="change">修改年份</button>
        <button :disabled="consent.busy.value" @click="consent.run">打印居民同意情况</button>
        <DownloadButton :name="e.name + '居民同意情况.xlsx'" :load="() => api.GET('/api/v1/staff/estates/{id}/consent.xlsx', { params, parseAs: 'blob' })">下载同意情况</DownloadButton>
        <RouterLink class="button" :to="'/exports?kind=estate_file&of=' + id">一小区一档</RouterLink>
        <RouterLink class="button" :to="'/homes?estate=' + id + (e.retired_at ? '&retired=1' : '')">查看房屋</RouterLink>
        <RouterLink v-if="!e.retired_at" class="button go" :to="'/motions/new?estate=' + id">发起表决</RouterLink>
      </PageHead>
      <ActionNote :refused="consent.refused.value" />
      <p v-if="e.retired_at" class="told changes" role="status">这个小区已于{{ fullDay(e.retired_at) }}注销，不再列入名单和统计。注销有误的，在下方“变更登记”中撤回。</p>
      <EstateAffairs :page="estate.data.value!" />
      <div v-if="!e.retired_at" class="changes">
        <EstateRelocation :estate="e" @done="estate.refresh" />
        <EstatePlaces :id="id" :name="e.name" />
        <CorrectButton :id="id" of="estates" name="小区的登记和材料" words="更正材料、查看记录" @corrected="corrections++" />
      </div>
      <div v-if="!e.retired_at" :key="corrections" class="cols">
        <EstateFindings :id="id" />
        <EstateManagement :id="id" />
      </div>
      <EndingList :of="id" @changed="estate.refresh" />
      <FormDialog v-if="changing" :title="e.name" deed="保存" :run="store" @close="changing = false">
        <label>建成年份<input v-model.number="form.built_year" type="number" min="1900" max="2100" required /></label>
        <label>改造验收日期<input v-model="form.accepted_on" type="date" /></label>
        <label class="w">修改依据<input v-model="form.reason" required maxlength="200" placeholder="例如：房屋档案" /></label>
      </FormDialog>
    </template>
  </LoadState>
</template>

<style scoped>
.cols { grid-template-columns: minmax(0, 1.4fr) minmax(0, 1fr); margin-bottom: 16px; }
.changes { display: flex; flex-wrap: wrap; gap: 8px; margin-bottom: 16px; }
</style>
