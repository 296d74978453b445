<script setup lang="ts">
import { api, want, type Schema } from '../api/client'
import DeedButton from '../parts/DeedButton.vue'
import { CODES } from '../words'

// Notes whether an owner told the clerk that she wants a lift, or takes the note back.
const props = defineProps<{ unit: string; home: Schema['StaffLiftHomeBody'] }>()
const emit = defineEmits<{ stored: [] }>()
const NOTED = ['want', 'against'] as const

async function store(stance: (typeof NOTED)[number] | 'none'): Promise<void> {
  const params = { path: { unit_id: props.unit, property_id: props.home.property_id } }
  await want(api.PUT('/api/v1/staff/units/{unit_id}/lift-intents/{property_id}', { params, body: { stance } }))
  emit('stored')
}
</script>

<template>
  <DeedButton
    v-if="home.intent?.noted"
    class="link"
    words="撤回代记"
    :title="`撤回代记的“${CODES.stance[home.intent.stance]}”？`"
    :run="() => store('none')"
  >
    {{ home.label }}恢复为没回答。已绑定的业主可在手机的“消息”里看到。
  </DeedButton>
  <template v-else-if="!home.intent">
    <DeedButton
      v-for="stance in NOTED"
      :key="stance"
      class="link"
      :words="'代记' + CODES.stance[stance]"
      :title="`${home.label}说${CODES.stance[stance]}电梯？`"
      :run="() => store(stance)"
    >
      以您的名义记下业主的答复，不算投票，手机上不再问这一户。已绑定的业主可在手机的“消息”里看到，邻居看不到。业主自己答复的，以本人的为准。
    </DeedButton>
  </template>
</template>
