<script setup lang="ts">
import { ref } from 'vue'
import { allPages, api, want } from '../api/client'
import { useQuery } from '../api/query'
import LoadState from '../parts/LoadState.vue'
import PageHead from '../parts/PageHead.vue'
import { CODES, day, fullDay } from '../words'
import DecisionButtons from './DecisionButtons.vue'
import GrantForm from './GrantForm.vue'
import RepresentationForm from './RepresentationForm.vue'

// Who votes in an owner's place: guardians and heirs for good, agents for one
// vote. One person enters the papers, another decides.
const representations = useQuery(() => want(allPages.GET('/api/v1/staff/representations')))
const grants = useQuery(() => want(allPages.GET('/api/v1/staff/grants')))
const asked = ref<'' | 'representation' | 'grant'>('')

const act = (kind: 'representations' | 'grants', id: string) => ({
  approve: () => want(api.POST(`/api/v1/staff/${kind}/{id}/approve`, { params: { path: { id } } })),
  reject: (reason: string) => want(api.POST(`/api/v1/staff/${kind}/{id}/reject`, { params: { path: { id } }, body: { reason } })),
  end: (reason: string) => want(api.POST('/api/v1/staff/representations/{id}/end', { params: { path: { id } }, body: { reason } })),
})
</script>

<template>
  <PageHead title="谁替业主投票" lead="一个人登记材料，另一个人看过再通过。">
    <template #crumb><RouterLink to="/estates">小区</RouterLink></template>
    <button @click="asked = 'grant'">登记委托书</button>
    <button class="go" @click="asked = 'representation'">登记监护人、代表人</button>
  </PageHead>
  <section class="card">
    <h2>监护人、代表人、继承人</h2>
    <LoadState :data="representations.data.value" :failed="representations.failed.value" @again="representations.refresh">
      <p v-if="!representations.data.value?.total" class="soft">没有登记过。</p>
      <table v-else class="t">
        <thead><tr><th>房屋</th><th>谁</th><th>依据</th><th>状态</th><td /></tr></thead>
        <tbody>
          <tr v-for="r in representations.data.value.items" :key="r.id">
            <td><RouterLink :to="'/homes/' + r.property_id">{{ r.label }}</RouterLink></td><td>{{ r.name }}</td><td>{{ CODES.basis[r.basis] }}<br /><small class="soft">{{ r.words }}</small><p v-if="r.basis === 'heir' && r.status === 'pending'" class="hint">通过即确认产权人{{ r.owner_masked }}已{{ r.died_on && '于' + fullDay(r.died_on) }}去世，其绑定和委托随之结束。</p></td>
            <td><span class="tag" :class="r.status === 'pending' ? 'wait' : r.status === 'active' ? 'done' : 'none'">{{ CODES.representation_status[r.status] }}</span></td>
            <td class="n"><DecisionButtons :files="r.file_ids.map((file) => `/api/v1/staff/representations/${r.id}/files/${file}`)" :status="r.status" :name="r.name" v-bind="act('representations', r.id)" @decided="representations.refresh" /></td>
          </tr>
        </tbody>
      </table>
    </LoadState>
  </section>
  <section class="card">
    <h2>委托书 <small>业主签字，委托别人投票</small></h2>
    <LoadState :data="grants.data.value" :failed="grants.failed.value" @again="grants.refresh">
      <p v-if="!grants.data.value?.total" class="soft">没有登记过。</p>
      <table v-else class="t">
        <thead><tr><th>房屋</th><th>业主</th><th>代理人</th><th>结束时间</th><th>状态</th><td /></tr></thead>
        <tbody>
          <tr v-for="g in grants.data.value.items" :key="g.id">
            <td>{{ g.properties.map((p) => p.label).join('、') }}</td><td>{{ g.principal }}<p v-if="g.not_on_roll" class="hint amber">{{ g.not_on_roll }}</p></td><td>{{ g.agent }}</td><td>{{ day(g.until) }}</td>
            <td><span class="tag" :class="g.status === 'pending' ? 'wait' : g.status === 'active' ? 'done' : 'none'">{{ CODES.grant_status[g.status] }}</span></td>
            <td class="n"><DecisionButtons :files="g.file_ids.map((file) => `/api/v1/staff/grants/${g.id}/files/${file}`)" :status="g.status" :name="g.agent ?? ''" v-bind="{ ...act('grants', g.id), end: act('grants', g.id).reject }" @decided="grants.refresh" /></td>
          </tr>
        </tbody>
      </table>
    </LoadState>
  </section>
  <RepresentationForm v-if="asked === 'representation'" @close="asked = ''" @stored="representations.refresh" />
  <GrantForm v-if="asked === 'grant'" @close="asked = ''" @stored="grants.refresh" />
</template>
