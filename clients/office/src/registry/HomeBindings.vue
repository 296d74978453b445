<script setup lang="ts">
import type { Schema } from '../api/client'
import { CODES } from '../words'
import BindingEnd from './BindingEnd.vue'

defineProps<{ page: Schema['StaffHomePage'] }>()
const FORMER = '仍可参加过户前发布的表决'
</script>

<template>
  <section class="card">
    <h2>绑定人员</h2>
    <p v-if="!page.bindings?.length" class="soft">暂无绑定。</p>
    <table v-else class="t tight">
      <tbody>
        <tr v-for="b in page.bindings" :key="b.id">
          <td>
            {{ b.name_masked }} {{ b.phone_masked }}
            <small v-if="b.on_old_phone" class="late">凭原电话号码绑定，请核实是否本人</small>
            <small v-if="b.proof === 'by_owner'" class="soft">由产权人在手机上确认</small>
            <small v-if="b.to_answer && b.status === 'pending'" class="soft">仅手机作答，没有申请核实</small>
            <small v-if="b.former_owner" class="soft">{{ FORMER }}</small>
          </td>
          <td>{{ CODES.relation[b.relation] }}</td>
          <td>
            <RouterLink v-if="b.status === 'pending'" :to="'/bindings?home=' + page.home.id">去核对</RouterLink>
            <template v-else>{{ CODES.binding_status[b.status] }}</template>
          </td>
          <td><BindingEnd v-if="b.endable" :binding="b" /></td>
        </tr>
      </tbody>
    </table>
    <details v-if="page.past_bindings?.length">
      <summary>以前绑定过的人</summary>
      <div v-for="b in page.past_bindings" :key="b.id">
        {{ b.name_masked }} {{ b.phone_masked }}
        <BindingEnd :binding="b" />
        <small v-if="b.former_owner" class="soft">{{ FORMER }}</small>
      </div>
    </details>
  </section>
</template>

<style scoped>
small {
  display: block;
}
</style>
