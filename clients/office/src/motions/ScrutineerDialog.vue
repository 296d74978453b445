<script setup lang="ts">
import { ref, watch } from 'vue'
import { useAction } from '../api/action'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import DoorFinder from '../papers/DoorFinder.vue'
import ActionNote from '../parts/ActionNote.vue'
import LoadState from '../parts/LoadState.vue'
import ModalDialog from '../parts/ModalDialog.vue'

// The owners who are named to check the entry of papers (监票人).
const props = defineProps<{ id: string }>()
defineEmits<{ close: [] }>()
const path = { id: props.id }
const named = useQuery(() => want(api.GET('/api/v1/staff/motions/{id}/scrutineers', { params: { path } })))

const home = ref<Schema['DoorsHome']>()
const owners = useQuery(async () => {
  if (!home.value) return []
  const params = { path: { id: home.value.property_id } }
  const page = await want(api.GET('/api/v1/staff/properties/{id}/page', { params }))
  return page.bindings.filter((b) => b.relation === 'owner' && b.status === 'verified')
})
watch(home, () => (owners.data.value = undefined))

const name = useAction(async (binding_id: string) => {
  await want(api.POST('/api/v1/staff/motions/{id}/scrutineers', { params: { path }, body: { binding_id } }))
  await named.refresh()
})
const dismiss = useAction(async (resident_id: string) => {
  const params = { path: { ...path, resident_id } }
  await want(api.DELETE('/api/v1/staff/motions/{id}/scrutineers/{resident_id}', { params }))
  await named.refresh()
})
</script>

<template>
  <ModalDialog title="监票人" @close="$emit('close')">
    <p class="soft">监票人从本次名册上已绑定的产权人中指定，可在手机上核对纸质票，姓名印在结果公告上。</p>
    <LoadState :data="named.data.value" :failed="named.failed.value" @again="named.refresh">
      <ul class="queue">
        <li v-for="person in named.data.value!.items" :key="person.resident_id">
          <span>{{ person.name }}</span>
          <button class="link" :aria-label="'卸任：' + person.name" @click="dismiss.run(person.resident_id)">
            卸任
          </button>
        </li>
        <li v-if="!named.data.value!.total">尚未指定。</li>
      </ul>
    </LoadState>
    <DoorFinder v-model="home" :motion-id="id" />
    <ul v-if="home && owners.data.value" class="queue">
      <li v-for="owner in owners.data.value" :key="owner.id">
        <span>{{ owner.name_masked }} {{ owner.phone_masked }}</span>
        <button :disabled="name.busy.value" @click="name.run(owner.id)">指定为监票人</button>
      </li>
      <li v-if="!owners.data.value.length">这一户没有已核实的产权人，请其先在手机上绑定。</li>
    </ul>
    <ActionNote :refused="name.refused.value ?? dismiss.refused.value ?? owners.failed.value" />
    <p class="ends"><button @click="$emit('close')">关闭</button></p>
  </ModalDialog>
</template>
