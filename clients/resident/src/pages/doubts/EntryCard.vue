<script setup lang="ts">
// One entry with its scan, and either the way to deny it or the street's answer.
import { computed } from 'vue'
import FileGallery from '../../parts/FileGallery.vue'
import { go } from '../../platform/navigate'
import { sayAnswer, sayNo, sayPlace, type Entry } from '../../words/entries'
import EntryAnswers from '../../entries/EntryAnswers.vue'
import EntrySays from '../../entries/EntrySays.vue'

const props = defineProps<{ entry: Entry; unsent: boolean }>()
defineEmits<{ deny: []; seen: [] }>()
defineOptions({ options: { virtualHost: true } })

const answer = computed(() => sayAnswer(props.entry))
const scans = computed(() =>
  props.entry.scan_file_ids.map((file, i) => ({
    path: `/api/v1/me/entries/${props.entry.id}/scans/${file}`,
    caption: `照片${i + 1}`,
  })),
)
</script>
<template>
  <view class="paper">
    <view class="strong">{{ entry.title }}</view>
    <EntrySays :entry="entry" />
    <view class="small">{{ sayPlace(entry) }}</view>
    <view v-for="(line, i) in answer" :key="i" :class="i ? 'lead plain text' : 'sub entry-state'">{{ line }}</view>
    <FileGallery v-if="scans.length" :files="scans" />
    <view v-else-if="entry.accepted" class="small">是在手机上答的，社区核对后计入。</view>
    <view v-else-if="entry.shares_paper" class="small">那张纸上还有别家的签字，这里不显示照片。</view>
    <view v-else-if="!entry.status && entry.act !== 'answer'" class="small">没有留照片。</view>
    <EntryAnswers
      v-if="entry.unseen && !entry.status && !unsent"
      :entry="entry"
      @deny="$emit('deny')"
      @seen="$emit('seen')"
    />
    <button v-else-if="!entry.status" class="do calm entry-state" @click="$emit('deny')">
      {{ unsent ? '还没有交上去，再试试' : sayNo(entry) }}
    </button>
    <button
      v-if="entry.motion_open && entry.act === 'ballot'"
      class="more"
      @click="go('motion/detail', { id: entry.motion_id, home: entry.property_id })"
    >
      还没截止，您可以自己投 ›
    </button>
    <button v-if="entry.survey_open" class="more" @click="go('survey/fill', { id: entry.survey_id })">
      还没截止，您可以自己填 ›
    </button>
  </view>
</template>
<style>
.paper .entry-state {
  margin-top: 14px;
}
</style>
