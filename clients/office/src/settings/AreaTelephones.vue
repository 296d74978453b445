<script setup lang="ts">
import { ref } from 'vue'
import { loadAreas, type Area } from '../api/areas'
import { want } from '../api/client'
import { useQuery } from '../api/query'
import { useEdit } from '../drafts/useEdit'
import FormDialog from '../parts/FormDialog.vue'
import LoadState from '../parts/LoadState.vue'

defineProps<{ mayEdit: boolean }>()
const areas = useQuery(loadAreas)
const chosen = ref<Area>()
const edit = useEdit(
  () => chosen.value,
  ({ telephone = '', address = '', hours = '' }) => ({ telephone, address, hours }),
  { labels: { telephone: '电话', address: '地址', hours: '办公时间' }, others: ({ name }) => ({ name }) },
)
const contact = edit.form

function open(area: Area): void {
  chosen.value = area
  edit.open()
}
async function store(): Promise<void> {
  const params = { path: { code: edit.record.code } }
  await want(edit.PUT('/api/v1/staff/areas/{code}/telephone', { params, body: contact }))
  await areas.refresh()
}
</script>

<template>
  <section class="card">
    <h2>电话、地址和办公时间 <small>居民在手机上看到；社区未填写的，显示街道的</small></h2>
    <LoadState :data="areas.data.value" :failed="areas.failed.value" @again="areas.refresh">
      <table class="t tight">
        <tbody>
          <tr v-for="area in areas.data.value" :key="area.code">
            <td :style="{ paddingLeft: area.depth * 20 + 'px' }">{{ area.name }}</td><td>{{ area.telephone || '没有填写' }}</td>
            <td>{{ area.address || '未填地址' }}</td><td>{{ area.hours || '未填办公时间' }}</td>
            <td class="n"><button v-if="mayEdit && area.type !== 'county'" class="link" :aria-label="'修改' + area.name + '的电话、地址和办公时间'" @click="open(area)">修改</button></td>
          </tr>
        </tbody>
      </table>
    </LoadState>
    <FormDialog v-if="chosen" :title="chosen.name + '的电话、地址和办公时间'" deed="保存" :edit="edit" :run="store" @close="chosen = undefined">
      <label class="w">电话<input v-model.trim="contact.telephone" inputmode="tel" maxlength="40" /></label>
      <label class="w">地址（居民来核实身份的地方）<input v-model.trim="contact.address" maxlength="100" /></label>
      <label class="w">办公时间<input v-model.trim="contact.hours" maxlength="100" placeholder="如：工作日上午9点至下午5点" /></label>
    </FormDialog>
  </section>
</template>
