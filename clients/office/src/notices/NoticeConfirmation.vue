<script setup lang="ts">
import PublishDialog from '../parts/PublishDialog.vue'
import { formatTimes, type NoticeDraft } from './kinds'
import TextWarnings from './TextWarnings.vue'
import TypedText from './TypedText.vue'

// The last look before a notice or its correction goes out. The model says whether its sheet is then downloaded.
defineProps<{ draft: NoticeDraft; warning: string; run: () => Promise<unknown> }>()
const printsToo = defineModel<boolean>({ required: true })
</script>

<template>
  <PublishDialog :title="draft.title" :audience="draft.audience" :building-ids="draft.building_ids" :run="run">
    <template #above>
      <p v-if="warning" class="told">{{ warning }}</p>
      <TextWarnings
        :title="draft.title"
        :body="draft.body"
        :from="draft.from"
        :until="draft.until"
        :agreed="draft.agreed_phones"
        :is-time-told="!!warning"
      />
      <slot />
      <div class="ticks">
        <label><input v-model="printsToo" type="checkbox" /> 同时下载公告</label>
      </div>
    </template>
    <p class="soft">
      {{ draft.reference ? draft.reference + '，' : ''
      }}{{ draft.publicity_days ? `公示 ${draft.publicity_days} 天，` : '' }}附件 {{ draft.file_ids?.length ?? 0 }} 份
    </p>
    <p v-if="draft.from">
      <b>{{ formatTimes(draft) }}</b>
    </p>
    <TypedText :text="draft.body" />
  </PublishDialog>
</template>
