<script setup lang="ts">
import { ref } from 'vue'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import DeedDialog from '../parts/DeedDialog.vue'

// Homes whose owners somebody keeps guessing at: the owners are called.
type Home = Schema['RegistryGuessedHome']
const homes = useQuery(() => want(api.GET('/api/v1/staff/wrong-tries')))
const chosen = ref<Home>()

async function followUp(reason: string) {
  const params = { path: { property_id: chosen.value!.property_id } }
  await want(api.POST('/api/v1/staff/wrong-tries/{property_id}/follow-up', { params, body: { reason } }))
  await homes.refresh()
}
</script>

<template>
  <section v-if="homes.data.value?.total" class="card">
    <h2>有人反复试填他人信息 <small>可能想冒充业主投票，请给业主打电话</small></h2>
    <table class="t">
      <tbody>
        <tr v-for="h in homes.data.value.items" :key="h.property_id">
          <td><RouterLink :to="'/homes/' + h.property_id">{{ h.estate }} {{ h.label }}</RouterLink></td>
          <td class="late">{{ h.people }} 人填错 {{ h.tries }} 次</td>
          <td><p v-for="o in h.owners" :key="o.name_masked + o.phone">{{ o.name_masked }} <a v-if="o.phone" :href="'tel:' + o.phone">{{ o.phone }}</a><span v-else class="soft">名册里没有电话</span></p></td>
          <td class="n"><button :aria-label="'已联系业主：' + h.estate + h.label" @click="chosen = h">已联系业主</button></td>
        </tr>
      </tbody>
    </table>
  </section>
  <DeedDialog v-if="chosen" title="已经联系过业主？" deed="保存" stay="返回" reason="业主反馈" :run="followUp" @close="chosen = undefined">
    <p>{{ chosen.estate }} {{ chosen.label }} 从这里消失；又有人试错 10 次会再出现。试错次数多的房屋，新的绑定申请仍由社区当面核实。</p>
  </DeedDialog>
</template>
