<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRoute } from 'vue-router'
import { useAction } from '../api/action'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import ActionNote from '../parts/ActionNote.vue'
import LoadState from '../parts/LoadState.vue'
import MenuButton from '../parts/MenuButton.vue'
import PageHead from '../parts/PageHead.vue'
import PageTurner from '../parts/PageTurner.vue'
import { area, count } from '../words'
import NoEstate from './NoEstate.vue'
import { PRACTICE, throwPracticeAway } from './practice'
import PracticeButton from './PracticeButton.vue'
import RetiredEstates from './RetiredEstates.vue'

const SIZE = 50
const stored = Number(useRoute().query.stored) || 0 // homes of the list that has just come in
const votes = String(useRoute().query.votes ?? '') // that go on with the owners of before
const { estate: storedEstate, name: storedName } = useRoute().query // the first of that list
const page = ref(1)
const estates = useQuery(() => want(api.GET('/api/v1/staff/estates', { params: { query: { page: page.value, page_size: SIZE } } })))
const bindings = useQuery(() => want(api.GET('/api/v1/staff/bindings', { params: { query: { status: 'pending', page_size: 1 } } })))
const isEmpty = computed(() => estates.data.value?.total === 0)
const firstDay = useQuery(async () => (isEmpty.value ? want(api.GET('/api/v1/staff/first-day')) : undefined))
const throwAway = useAction(async () => {
  await throwPracticeAway()
  await estates.refresh()
})
const practises = computed(() => estates.data.value?.items.some((e) => e.name === PRACTICE))
</script>

<template>
  <PageHead title="小区">
    <RouterLink class="button" to="/bindings">核对身份{{ bindings.data.value?.total ? ` ${bindings.data.value.total}` : '' }}</RouterLink>
    <MenuButton words="更多">
      <RouterLink class="button" to="/endings">变更登记</RouterLink>
      <RouterLink class="button" to="/grid-members">网格员和楼栋</RouterLink>
      <RouterLink class="button" to="/representations">谁替业主投票</RouterLink>
      <RouterLink class="button" to="/data-requests">居民申请更正</RouterLink>
    </MenuButton>
    <RouterLink v-if="!isEmpty" class="button" :class="{ go: !storedEstate }" to="/estates/import">导入名册</RouterLink>
  </PageHead>
  <p v-if="stored" class="told ok stored next" role="status">
    已保存 {{ count(stored) }} 套。有待补的，点“待补”的数字补上；下一步在小区页面办理。
    <RouterLink v-if="storedEstate" class="button go" :to="'/estates/' + storedEstate">进入{{ storedName }}</RouterLink>
  </p>
  <p v-if="votes" class="told stored" role="status">正在进行的表决（{{ votes }}）照旧，由名册公布时的产权人参加。</p>
  <section class="card">
    <LoadState :data="estates.data.value" :failed="estates.failed.value" @again="estates.refresh">
      <div v-if="!estates.data.value?.total" class="empty">
        <p>暂无小区。</p>
        <NoEstate v-if="firstDay.data.value" :day="firstDay.data.value" />
        <p class="acts"><RouterLink class="button" :class="{ go: !firstDay.data.value?.unassigned }" to="/estates/import">导入名册</RouterLink></p>
      </div>
      <template v-else>
        <table class="t">
          <thead><tr><th>小区</th><th>社区</th><th class="n">建成年份</th><th class="n">房屋（套）</th><th class="n">面积（㎡）</th><th class="n">待补</th><td /></tr></thead>
          <tbody>
            <tr v-for="e in estates.data.value.items" :key="e.id">
              <td><RouterLink :to="'/estates/' + e.id">{{ e.name }}</RouterLink></td><td class="soft">{{ e.community }}<span v-if="!e.community && e.name !== PRACTICE" class="tag wait">未划入社区，社区账号看不到</span></td><td class="n">{{ e.built_year }}</td>
              <td class="n"><RouterLink :to="'/homes?estate=' + e.id" :aria-label="`${count(e.properties)} 套，看${e.name}的房屋`">{{ count(e.properties) }}</RouterLink></td><td class="n">{{ area(e.area_m2) }}</td>
              <td class="n"><RouterLink v-if="e.incomplete" :to="`/homes?estate=${e.id}&incomplete=any`" :aria-label="`${e.name}待补 ${e.incomplete} 套`">{{ count(e.incomplete) }}</RouterLink></td>
              <td class="n">
                <button v-if="e.name === PRACTICE" class="link throw" :disabled="throwAway.busy.value" @click="throwAway.run">删除</button>
                <RouterLink :to="'/motions/new?estate=' + e.id">发起表决</RouterLink>
              </td>
            </tr>
          </tbody>
        </table>
        <ActionNote :refused="throwAway.refused.value" />
        <PageTurner v-model="page" :total="estates.data.value.total" :size="SIZE" unit="个小区" />
      </template>
    </LoadState>
  </section>
  <RetiredEstates />
  <p v-if="estates.data.value?.total && !practises" class="practice"><PracticeButton @made="estates.refresh" /><span class="soft">新同事可以拿它练手，里面的人员均为虚构，练完整个删除。</span></p>
</template>

<style scoped>
.throw { margin-right: 14px; }
.stored { margin-bottom: 14px; }
.next { display: flex; justify-content: space-between; align-items: center; gap: 12px; }
.practice { display: flex; align-items: center; gap: 12px; margin-top: 16px; }
</style>
