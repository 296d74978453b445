<script setup lang="ts">
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import { count } from '../words'
import PhoneLinks from './PhoneLinks.vue'
import { mayCollectNumbers } from './sheet'

// Offers 上门登记电话 on the page of a running vote, lift or collection, while some of its owners cannot use their phones.
const props = defineProps<{ estateId: string; scope: { type: 'estate' | 'building' | 'unit'; id: string } }>()
const { type, id } = props.scope
const { data: offline } = useQuery(async (): Promise<number | undefined> => {
  if (!mayCollectNumbers()) return undefined
  const audience = await want(api.GET('/api/v1/staff/audience', { params: { query: { type, id, owners: true } } }))
  return audience.offline_homes
})
</script>

<template>
  <p v-if="offline" class="soft phone-offer">
    {{ count(offline) }} 户还不能用手机参加，上门登记房主的手机号就可以了。
    <PhoneLinks
      :estate-id="estateId"
      :building="type === 'building' ? id : undefined"
      :unit="type === 'unit' ? id : undefined"
    />
  </p>
</template>

<style scoped>
.phone-offer {
  margin-bottom: 8px;
  font-size: 13px;
}
</style>
