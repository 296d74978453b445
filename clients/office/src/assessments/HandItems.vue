<script setup lang="ts">
import { computed } from 'vue'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import DeedButton from '../parts/DeedButton.vue'
import LoadState from '../parts/LoadState.vue'
import { day } from '../words'

// The points that were given or taken by hand, with those that were struck.
const props = defineProps<{ period: string; unit: Schema['StaffAssessedUnit'] }>()
const emit = defineEmits<{ changed: [] }>()
const path = { period: props.period }
const entered = useQuery(() => want(api.GET('/api/v1/staff/assessments/{period}/items', { params: { path } })))
const items = computed(() =>
  entered.data.value?.items.filter(({ unit }) => unit.kind === props.unit.kind && unit.code === props.unit.code),
)
defineExpose({ refresh: entered.refresh })

async function strike(item_id: string, reason: string) {
  const params = { path: { ...path, item_id } }
  await want(api.POST('/api/v1/staff/assessments/{period}/items/{item_id}/strike', { params, body: { reason } }))
  await entered.refresh()
  emit('changed')
}
</script>

<template>
  <LoadState :data="items" :failed="entered.failed.value" @again="entered.refresh">
    <table v-if="items!.length" class="t tight">
      <caption>
        加减分记录
      </caption>
      <tbody>
        <tr v-for="item in items" :key="item.id">
          <td>{{ day(item.at) }}{{ item.points > 0 ? '加' : '减' }} {{ Math.abs(item.points) }} 分</td>
          <td>{{ item.reason }}</td>
          <td v-if="item.struck_at" class="soft">已撤销：{{ item.struck_reason }}</td>
          <td v-else class="n">
            <DeedButton
              class="link"
              words="撤销"
              title="撤销这项加减分？"
              reason="撤销原因"
              :aria-label="'撤销：' + item.reason"
              :run="(reason) => strike(item.id, reason)"
            >
              {{ unit.name }}：{{ item.reason }}。撤销后不再计分，记录保留；已确定的考核须重新确定后才改变。
            </DeedButton>
          </td>
        </tr>
      </tbody>
    </table>
  </LoadState>
</template>

<style scoped>
caption {
  margin-top: 12px;
  text-align: left;
  font-weight: 600;
}
</style>
