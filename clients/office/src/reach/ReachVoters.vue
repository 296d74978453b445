<script setup lang="ts">
import { ref } from 'vue'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import LoadState from '../parts/LoadState.vue'
import ModalDialog from '../parts/ModalDialog.vue'
import PageTurner from '../parts/PageTurner.vue'
import { CODES, area } from '../words'

const props = defineProps<{ id: string; channel: Schema['ReachChannelCount']['channel'] }>()
defineEmits<{ close: [] }>()
const SIZE = 50
const page = ref(1)
const { data, failed, refresh } = useQuery(() => {
  const query = { channel: props.channel, page: page.value, page_size: SIZE }
  return want(api.GET('/api/v1/staff/motions/{id}/reach', { params: { path: { id: props.id }, query } }))
})
</script>

<template>
  <ModalDialog :title="CODES.reach_channel[channel] + '的业主'" @close="$emit('close')">
    <LoadState :data="data" :failed="failed" @again="refresh">
      <div :key="page" class="voters">
        <table class="t">
          <thead>
            <tr>
              <th>房屋</th>
              <th>产权人</th>
              <th class="n">面积（㎡）</th>
            </tr>
          </thead>
          <tbody>
            <tr v-for="(voter, i) in data?.items" :key="i">
              <td>
                <div v-for="home in voter.homes" :key="home.property_id">
                  <RouterLink :to="'/homes/' + home.property_id">{{ home.label }}</RouterLink>
                  <span v-if="home.occupancy" class="tag none">{{ CODES.occupancy[home.occupancy] }}</span>
                </div>
              </td>
              <td>
                {{ voter.owners_masked || '不详' }}
                <span v-if="voter.wrong_number" class="tag wait">号码有误</span>
                <span v-if="voter.has_address" class="tag done">有通讯地址</span>
              </td>
              <td class="n">{{ voter.area_m2 ? area(voter.area_m2) : '不明' }}</td>
            </tr>
          </tbody>
        </table>
      </div>
      <PageTurner v-model="page" :total="data?.total ?? 0" :size="SIZE" unit="户" />
    </LoadState>
    <p class="hint">点房号可补充电话、居住情况和通讯地址。</p>
    <p class="ends"><button type="button" @click="$emit('close')">关闭</button></p>
  </ModalDialog>
</template>

<style scoped>
.voters {
  max-height: 55vh;
  overflow-y: auto;
}
</style>
