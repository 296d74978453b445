<script setup lang="ts">
import { computed, watch } from 'vue'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import LoadState from '../parts/LoadState.vue'
import { CODES, day, yuan } from '../words'

// What the homes of a stairwell have said of a lift on the phone. It is no vote.
const props = defineProps<{ unit: string }>()
const intents = useQuery(() =>
  want(api.GET('/api/v1/staff/units/{unit_id}/lift-intents', { params: { path: { unit_id: props.unit } } })),
)
const said = computed(() => intents.data.value)
const emit = defineEmits<{ placed: [estateId: string] }>()
watch(said, (now) => now && emit('placed', now.estate_id))
const summary = computed(() =>
  Object.entries(CODES.stance)
    .map(([code, words]) => `${words} ${said.value?.counts.stance[code] ?? 0} 户`)
    .join('，'),
)
</script>

<template>
  <section class="card">
    <h2>
      住户意向
      <small v-if="said">{{ said.unit }}共 {{ said.homes }} 户，已填写 {{ said.answers }} 户；意向不是表决</small>
    </h2>
    <LoadState :data="said" :failed="intents.failed.value" thing="这个单元" @again="intents.refresh">
      <p v-if="!said!.items.length" class="soft">尚无住户在手机上填写意向。</p>
      <template v-else>
        <p>{{ summary }}。</p>
        <table class="t tight">
          <thead>
            <tr>
              <th>房屋</th>
              <th>意向</th>
              <th>出资意愿</th>
              <th>顾虑</th>
              <th>日期</th>
              <th class="n">出资上限（元）</th>
            </tr>
          </thead>
          <tbody>
            <tr v-for="home in said!.items" :key="home.property_id">
              <td>{{ home.label }}</td>
              <td>{{ CODES.stance[home.stance] }}</td>
              <td>{{ CODES.will_pay[home.will_pay] }}</td>
              <td>{{ home.concerns.map((concern) => CODES.lift_concern[concern]).join('、') }}</td>
              <td>{{ day(home.at) }}</td>
              <td class="n">{{ home.max_fen === null ? '' : yuan(home.max_fen) }}</td>
            </tr>
          </tbody>
        </table>
      </template>
    </LoadState>
  </section>
</template>
