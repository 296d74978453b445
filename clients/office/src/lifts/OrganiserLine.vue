<script setup lang="ts">
import { computed } from 'vue'
import { useAction } from '../api/action'
import { want, type Schema } from '../api/client'
import { session } from '../api/session'
import { writeTo } from '../drafts/useEdit'
import ActionNote from '../parts/ActionNote.vue'
import DeedButton from '../parts/DeedButton.vue'
import LineIcon from '../parts/LineIcon.vue'

// A stairwell's organiser (牵头人), or the owner who has volunteered and waits for a clerk.
const props = defineProps<{ unit: string; organiser?: Schema['StaffLiftOrganiserBody'] }>()
const emit = defineEmits<{ changed: [] }>()
const mayDecide = computed(() => session.member?.rights.includes('lifts.plan'))

async function decide(confirmed: boolean): Promise<void> {
  const params = { path: { unit_id: props.unit } }
  await want(writeTo(props.organiser!).PUT('/api/v1/staff/units/{unit_id}/organiser', { params, body: { confirmed } }))
  emit('changed')
}
const confirming = useAction(() => decide(true))
</script>

<template>
  <div v-if="organiser" class="organiser" :class="{ volunteer: !organiser.confirmed }">
    <LineIcon name="users" />
    <span v-if="organiser.confirmed" class="soft">牵头人</span>
    <span>
      <RouterLink :to="'/homes/' + organiser.property_id">{{ organiser.name }}</RouterLink>
      <span class="soft">（{{ organiser.room }}）</span>{{ organiser.confirmed ? '' : '愿意牵头' }}
    </span>
    <template v-if="mayDecide && organiser.confirmed">
      <DeedButton class="link" words="结束牵头" :title="`结束${organiser.name}的牵头`" :run="() => decide(false)">
        本单元业主可在“消息”里看到。牵头人不再看到各户的进度，交来的试算也不再显示。方案照常办理。
      </DeedButton>
    </template>
    <template v-else-if="mayDecide">
      <button
        type="button"
        title="本单元的业主会得知牵头人的姓名和门牌。牵头人只看到哪几户还没投票、签字、交齐。"
        :disabled="confirming.busy.value"
        @click="confirming.run()"
      >
        确认牵头人
      </button>
      <DeedButton class="link" words="不予确认" :title="`不请${organiser.name}牵头`" :run="() => decide(false)">
        只有本人可在“消息”里看到。此后本单元的业主可以重新报名。
      </DeedButton>
    </template>
    <ActionNote :refused="confirming.refused.value" />
  </div>
</template>

<style scoped>
.organiser {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 6px;
}
.volunteer {
  padding: 2px 8px;
  border-radius: 8px;
  background: var(--wait-soft);
}
.organiser a {
  color: var(--brand);
  font-weight: 600;
}
</style>
