<script setup lang="ts">
import { reactive } from 'vue'
import { allPages, want } from '../api/client'
import { useQuery } from '../api/query'
import { newDraft, setMatter } from '../motions/draft'
import WordingFields from '../motions/WordingFields.vue'
import ActionNote from '../parts/ActionNote.vue'
import { ESTATE_NAME, type Estate } from './batch'
import BatchDialog from './BatchDialog.vue'
import PrintBatch from './PrintBatch.vue'
import { asksWillingness, newWillingnessBatch } from './willingness'

defineProps<{ estates: Estate[] }>()

const form = reactive({ draft: newDraft(), modelId: '', hasQuestionnaire: false })
setMatter(form.draft, 'willingness', ESTATE_NAME)
const batch = newWillingnessBatch(form)

const { data: models, failed } = useQuery(async () => {
  const lists = (['draft', 'scheduled', 'open'] as const).map((status) =>
    want(allPages.GET('/api/v1/staff/motions', { params: { query: { status } } })),
  )
  return (await Promise.all(lists)).flatMap(({ items }) => items).filter(asksWillingness)
})
</script>

<template>
  <BatchDialog
    title="发起意愿征询"
    deed="发布"
    hint="请核对公告：发布后居民马上看得到，文字不能再改。"
    done-hint="请打印公告，贴到各单元门口。"
    :estates="estates"
    :batch="batch"
    :keep="form"
  >
    <label v-if="models?.length" class="w">
      文字和日期
      <select v-model="form.modelId">
        <option value="">在这里填写</option>
        <option v-for="m in models" :key="m.id" :value="m.id">照“{{ m.title }}”</option>
      </select>
    </label>
    <ActionNote class="w" :refused="failed" />
    <p v-if="form.modelId" class="w soft">
      沿用它的文字、日期、比例和附件，不含所附问卷。小区名称、落款和交表地点换成各小区自己的。
    </p>
    <template v-else>
      <WordingFields v-model="form.draft" />
      <p class="w soft">
        {{
          ESTATE_NAME
        }}会换成各小区的名称，由所在社区发起。三分之二以上的户参与、其中三分之二以上同意为通过。要用别的比例或加附件，先在一个小区起草，再到这里照它发起。
      </p>
    </template>
    <div class="w ticks">
      <label><input v-model="form.hasQuestionnaire" type="checkbox" /> 附入户调查问卷</label>
    </div>
    <template #after="{ done }">
      <PrintBatch paper="notices" :estates="done" />
      <PrintBatch paper="forms" :estates="done" />
    </template>
  </BatchDialog>
</template>
