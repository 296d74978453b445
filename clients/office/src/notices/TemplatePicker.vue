<script setup lang="ts">
import { ref, watch } from 'vue'
import { useAction } from '../api/action'
import { allPages, want } from '../api/client'
import { useQuery } from '../api/query'
import ActionNote from '../parts/ActionNote.vue'
import ChoiceBar from '../parts/ChoiceBar.vue'
import DeedDialog from '../parts/DeedDialog.vue'
import type { NoticeDraft } from './kinds'
import { schemeNotice } from './schemeNotice'
import { fillTemplate, PURPOSES, type Facts, type Purpose } from './templates'

// What a new notice is for. The publicity of a scheme can be filled in from its record.
const props = defineProps<{
  facts: Facts
  estateId?: string
  partId?: string
  sourceId?: string
  hasOwnText: boolean
  isBatch?: boolean // which has no publicities
}>()
const emit = defineEmits<{ fill: [fields: Partial<NoticeDraft>] }>()
const purpose = defineModel<Purpose>({ required: true })

const choices = Object.fromEntries(
  Object.entries(PURPOSES).filter(([name]) => !props.isBatch || (name !== 'scheme' && name !== 'result')),
) as typeof PURPOSES

const sources = useQuery(async () => {
  if (purpose.value !== 'scheme') return []
  const query = { estate_id: props.estateId || undefined }
  const { items } = await want(allPages.GET('/api/v1/staff/schemes', { params: { query } }))
  return items
    .filter((scheme) => scheme.status !== 'withdrawn' && scheme.published_at)
    .filter((scheme) => !props.partId || scheme.scope.id === props.partId)
    .map((scheme) => ({ id: scheme.id, words: `${scheme.title}（第 ${scheme.version} 版）` }))
})

const replacement = ref<() => Promise<unknown>>() // waits for the clerk's consent
function replaceText(replace: () => Promise<unknown>): void {
  if (props.hasOwnText) replacement.value = replace
  else void replace()
}

function choosePurpose(chosen: Purpose): void {
  if (chosen === purpose.value) return
  replaceText(async () => {
    purpose.value = chosen
    emit('fill', fillTemplate(chosen, props.facts))
  })
}

const load = useAction(async (id: string) => {
  const fields = await schemeNotice(id)
  if (purpose.value === 'scheme') emit('fill', fields)
})
watch(sources.data, (found) => {
  const isOnly = !!props.estateId && found?.length === 1
  if (isOnly && !props.sourceId && !props.hasOwnText) void load.run(found[0]!.id)
})
function chooseSource(event: Event): void {
  const select = event.target as HTMLSelectElement
  const id = select.value
  select.value = props.sourceId ?? '' // until the text is filled in from it
  replaceText(() => load.run(id))
}
</script>

<template>
  <div class="w">
    <p class="soft caption">从模板开始</p>
    <ChoiceBar :model-value="purpose" :choices="choices" label="模板" @update:model-value="choosePurpose" />
    <label v-if="purpose === 'scheme' && !sources.loading.value && sources.data.value?.length" class="source">
      从已有的方案填入
      <select :value="sourceId ?? ''" :disabled="load.busy.value" @change="chooseSource">
        <option value="" disabled>请选择</option>
        <option v-for="source in sources.data.value" :key="source.id" :value="source.id">{{ source.words }}</option>
      </select>
    </label>
    <p v-if="purpose === 'result'" class="hint">
      用于线下办的表决。本系统里的，请到<RouterLink to="/motions">它的页面</RouterLink>点“公示结果”。
    </p>
    <p v-if="purpose === 'meeting'" class="hint">
      需要扫码签到和会议纪要的，请到<RouterLink to="/meetings">居民会议</RouterLink>通知开会。
    </p>
    <ActionNote :refused="load.refused.value ?? sources.failed.value" />
    <DeedDialog
      v-if="replacement"
      title="替换已写的内容？"
      deed="替换"
      stay="不替换"
      :run="replacement"
      @close="replacement = undefined"
    >
      <p>现在的标题和正文将被替换，不能恢复。</p>
    </DeedDialog>
  </div>
</template>

<style scoped>
.caption {
  margin-bottom: 4px;
}
.source {
  margin-top: 12px;
}
.hint a {
  text-decoration: underline;
}
</style>
