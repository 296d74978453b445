<script setup lang="ts">
// The row about a stairwell's organiser: who he is, his own page, or the way to volunteer.
import LineIcon from '../../parts/LineIcon.vue'
import ListRow from '../../parts/ListRow.vue'
import { dial } from '../../platform/media'
import { go } from '../../platform/navigate'
import { introduce, type Lead } from '../../words/organiser'

const props = defineProps<{ lead: Lead }>()
defineOptions({ options: { virtualHost: true } })
const open = () => go('lift/organiser', { id: props.lead.unit_id, home: props.lead.property_id })
</script>
<template>
  <ListRow v-if="lead.role === 'organiser'" icon="users" head="我牵头的电梯" :line="lead.next?.title" @open="open" />
  <ListRow v-else-if="lead.role === 'volunteer'" icon="users" head="您报名牵头了" line="等社区确认" @open="open" />
  <ListRow v-else-if="lead.may_volunteer" icon="users" head="我愿意牵头" @open="open" />
  <button
    v-else-if="lead.organiser"
    :class="['row', lead.organiser.phone ? 'still' : '']"
    @click="lead.organiser.phone ? dial(lead.organiser.phone) : open()"
  >
    <LineIcon name="users" />
    <view>
      <view class="small">牵头人</view>
      <view class="strong">{{ introduce(lead.organiser) }}</view>
    </view>
    <view v-if="lead.organiser.phone" class="pill good organiser-dial">拨打</view>
  </button>
</template>
<style>
.organiser-dial {
  flex: none;
  font-size: var(--side);
}
</style>
