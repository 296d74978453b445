<script setup lang="ts">
import { useAction } from '../api/action'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import ActionNote from '../parts/ActionNote.vue'

// Tells whoever can change it, once, that this installation still shows ranks or scores turnout.
const { data: notice, refresh } = useQuery(() => want(api.GET('/api/v1/staff/assessment-notice')))
const dismissal = useAction(async (): Promise<void> => {
  await want(api.POST('/api/v1/staff/assessment-notice/dismiss'))
  await refresh()
})
</script>

<template>
  <div v-if="notice?.ranks_shown || notice?.turnout_scored" class="told" role="note" aria-label="考核设置提示">
    <p>建议考核不排名、表决参与率不计分，以免加重基层负担、诱发代填选票。您的现有设置没有改动。</p>
    <p>
      <template v-if="notice.ranks_shown"
        >目前显示名次和分数，可在<RouterLink to="/settings?section=county">县级设置</RouterLink>中隐藏。</template
      >
      <template v-else
        >目前表决参与率计分，可在<RouterLink to="/assessments/weights">指标的权重</RouterLink>中改为
        0；隐藏名次请联系系统管理员。</template
      >
      <button class="link" :disabled="dismissal.busy.value" @click="dismissal.run()">不再提示</button>
    </p>
    <ActionNote :refused="dismissal.refused.value" />
  </div>
</template>

<style scoped>
.told {
  margin-bottom: 14px;
}
a {
  text-decoration: underline;
}
@media print {
  .told {
    display: none;
  }
}
</style>
