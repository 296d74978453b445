<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { useAction } from '../api/action'
import { api, type Schema } from '../api/client'
import ActionNote from '../parts/ActionNote.vue'
import DownloadButton from '../parts/DownloadButton.vue'
import MenuButton from '../parts/MenuButton.vue'
import { paperOf, reword } from '../polls/poll'
import { CODES, count, fullDay } from '../words'
import AnnounceDialog from './AnnounceDialog.vue'
import MailingDialog from './MailingDialog.vue'
import { loadRecipients, type Motion, type Service } from './service'
import ServiceCounts from './ServiceCounts.vue'
import TrackingDialog from './TrackingDialog.vue'

// How many are served, and the steps for the rest in their order.
const props = defineProps<{ motion: Motion; service: Service }>()
defineEmits<{ changed: [] }>()
const isWillingness = props.motion.kind === 'willingness' // no law asks for letters or an announcement there
const asked = ref<'' | 'mail' | 'announce'>('')
const recipients = shallowRef<Schema['DoorsRecipient'][]>()
const track = useAction(async () => (recipients.value = await loadRecipients(props.motion.id)))

const standing = computed(() => {
  if (props.service.signed) return isWillingness ? '已随结果签署' : '已随结果封存并签署'
  if (!props.service.may_record) return '未经签署，按现存的登记整理，仅供参考'
  return props.service.may_announce ? '电话和短信提醒不算送达' : '投票已截止，封存前可补登截止前的送达'
})
const ways = computed(() =>
  props.service.ways.filter((w) => w.heads).map((w) => `${CODES.service_way[w.way]} ${count(w.heads)} 户`),
)
const loadPoster = (id: string) =>
  api.GET('/api/v1/staff/notices/{id}/poster.pdf', { params: { path: { id } }, parseAs: 'blob' })
</script>

<template>
  <section class="card">
    <h2>
      {{ paperOf(motion) }}送达 <small>{{ reword(motion, standing) }}</small>
    </h2>
    <div class="summary">
      <ServiceCounts :motion="motion" :service="service" />
      <component
        :is="isWillingness ? MenuButton : 'div'"
        v-bind="isWillingness ? { words: '更多' } : { class: 'acts' }"
      >
        <button v-if="motion.allowed.includes('print_papers')" @click="asked = 'mail'">打印邮寄材料</button>
        <button v-if="service.may_record" @click="track.run">登记挂号信</button>
        <button v-if="service.may_announce && service.unserved.heads" @click="asked = 'announce'">
          发布未送达公告
        </button>
      </component>
    </div>
    <ActionNote :refused="track.refused.value" />
    <p v-if="ways.length" class="hint">{{ ways.join('，') }}。</p>
    <ul v-if="service.announcements.length" class="queue">
      <li v-for="a in service.announcements" :key="a.notice_id">
        <span>未送达公告，{{ count(a.heads) }} 户{{ a.published_at ? '，' + fullDay(a.published_at) : '' }}</span>
        <span v-if="a.status === 'draft'" class="tag wait">待审核、发布，尚不算已公告</span>
        <span v-else class="tag none">{{ CODES.notice_status[a.status] }}</span>
        <span class="acts">
          <DownloadButton
            v-if="['published', 'ended'].includes(a.status)"
            class="link"
            :name="a.title + '.pdf'"
            :load="() => loadPoster(a.notice_id)"
            >打印公告</DownloadButton
          >
          <RouterLink :to="'/notices/' + a.notice_id">{{
            a.status === 'published' && service.may_record ? '登记张贴或撤回' : '查看公告'
          }}</RouterLink>
        </span>
      </li>
    </ul>
    <slot />
    <MailingDialog v-if="asked === 'mail'" :motion="motion" @close="asked = ''" />
    <AnnounceDialog
      v-if="asked === 'announce'"
      :motion-id="motion.id"
      @close="asked = ''"
      @announced="$emit('changed')"
    />
    <TrackingDialog
      v-if="recipients"
      :motion-id="motion.id"
      :recipients="recipients"
      @close="recipients = undefined"
      @recorded="$emit('changed')"
    />
  </section>
</template>

<style scoped>
.summary {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  justify-content: space-between;
  gap: 12px;
}
.acts {
  flex-wrap: wrap;
}
.queue .acts {
  gap: 16px;
}
</style>
