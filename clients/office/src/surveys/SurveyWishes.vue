<script setup lang="ts">
import { computed } from 'vue'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import LoadState from '../parts/LoadState.vue'

// What each building wants renovated most.
const props = defineProps<{ id: string }>()
const SHOWN = 3
const wishes = useQuery(() =>
  want(api.GET('/api/v1/staff/surveys/{id}/wishes', { params: { path: { id: props.id }, query: { by: 'building' } } })),
)
const parts = computed(() => wishes.data.value?.parts ?? [])
</script>

<template>
  <section class="card">
    <h2>各楼栋改造意愿 <small>前三项</small></h2>
    <LoadState :data="wishes.data.value" :failed="wishes.failed.value" @again="wishes.refresh">
      <p v-if="!parts.length" class="soft">暂无可以单列的楼栋。</p>
      <table v-else class="t tight">
        <tbody>
          <tr v-for="(part, i) in parts" :key="i">
            <td>{{ part.label }}</td>
            <td v-if="part.suppressed" class="soft">户数较少，不单列</td>
            <td v-else>
              {{
                part.wishes
                  .filter((w) => w.rank <= SHOWN)
                  .map((w) => w.label)
                  .join('、')
              }}
            </td>
          </tr>
        </tbody>
      </table>
    </LoadState>
  </section>
</template>
