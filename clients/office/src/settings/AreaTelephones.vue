<script setup lang="ts">
import { ref } from 'vue'
import { loadAreas, type Area } from '../api/areas'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import FormDialog from '../parts/FormDialog.vue'
import LoadState from '../parts/LoadState.vue'

defineProps<{ mayEdit: boolean }>()
const areas = useQuery(loadAreas)
const chosen = ref<Area>()
const telephone = ref('')

function open(area: Area) {
  chosen.value = area
  telephone.value = area.telephone ?? ''
}
async function store() {
  await want(api.PUT('/api/v1/staff/areas/{code}/telephone', { params: { path: { code: chosen.value!.code } }, body: { telephone: telephone.value.trim() } }))
  await areas.refresh()
}
</script>

<template>
  <section class="card">
    <h2>辖区和电话 <small>居民在手机上看到的电话</small></h2>
    <LoadState :data="areas.data.value" :failed="areas.failed.value" @again="areas.refresh">
      <table class="t tight">
        <tbody>
          <tr v-for="area in areas.data.value" :key="area.code">
            <td :style="{ paddingLeft: area.depth * 20 + 'px' }">{{ area.name }}</td><td>{{ area.telephone || '没有填写' }}</td>
            <td class="n"><button v-if="mayEdit && area.type !== 'county'" class="link" :aria-label="'修改' + area.name + '的电话'" @click="open(area)">修改</button></td>
          </tr>
        </tbody>
      </table>
    </LoadState>
    <FormDialog v-if="chosen" :title="chosen.name + '的电话'" deed="保存" :run="store" @close="chosen = undefined">
      <label class="w">电话<input v-model="telephone" inputmode="tel" maxlength="40" /></label>
    </FormDialog>
  </section>
</template>
