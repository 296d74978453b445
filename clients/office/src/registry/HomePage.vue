<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRouter } from 'vue-router'
import { allPages, api, want } from '../api/client'
import { useQuery } from '../api/query'
import DenialDialog from '../doubts/DenialDialog.vue'
import DoubtList from '../doubts/DoubtList.vue'
import { mayHandleDoubts } from '../doubts/doubts'
import EndingList from '../endings/EndingList.vue'
import { endingsVersion } from '../endings/endings'
import LoadState from '../parts/LoadState.vue'
import MenuButton from '../parts/MenuButton.vue'
import PageHead from '../parts/PageHead.vue'
import RevealDialog from '../parts/RevealDialog.vue'
import { area, CODES, fullDay, fullDayAndTime } from '../words'
import HomeContacts from './HomeContacts.vue'
import HomeCorrection from './HomeCorrection.vue'
import HomeDealings from './HomeDealings.vue'
import HomeFund from '../funds/HomeFund.vue'
import DeedButton from '../parts/DeedButton.vue'
import HomePlace from './HomePlace.vue'
import HomeRemark from './HomeRemark.vue'
import FormerOwners from './FormerOwners.vue'
import HomeTransfer from './HomeTransfer.vue'
import OwnerDeath from './OwnerDeath.vue'

// All that is known of a home, for whoever stands at the counter or calls.
const props = defineProps<{ id: string }>()
const params = computed(() => ({ path: { id: props.id } }))
const page = useQuery(() => want(api.GET('/api/v1/staff/properties/{id}/page', { params: params.value })))
const history = useQuery(() => want(allPages.GET('/api/v1/staff/properties/{id}/history', { params: params.value })))
const home = computed(() => page.data.value?.home)
const deaths = computed(() => page.data.value?.deaths ?? {})
const asks = ref<'' | 'correct' | 'transfer' | 'reveal' | 'deny'>('')

async function reveal(reason: string) {
  const whole = await want(api.POST('/api/v1/staff/properties/{id}/reveal', { params: params.value, body: { reason } }))
  const others = (whole.other_phones ?? []).map((phone) => ['本户其他电话', phone, '—', '—'])
  if (whole.note && whole.note !== home.value?.note_masked) others.push(['备注', whole.note, '—', '—'])
  return (whole.owners ?? []).map((o) => [o.name, o.phone, o.document, o.address ?? '']).concat(others)
}
const router = useRouter()
async function remove(reason: string) {
  await want(api.POST('/api/v1/staff/properties/{id}/remove', { params: params.value, body: { reason } }))
  await router.push('/homes?estate=' + home.value!.estate_id)
}
const refresh = () => Promise.all([page.refresh(), history.refresh()])
watch(endingsVersion, refresh)
</script>

<template>
  <LoadState :data="home" :failed="page.failed.value" thing="这一户" @again="page.refresh">
    <template v-if="home">
      <PageHead :title="home.label" :estate-id="home.estate_id">
        <template #crumb><RouterLink :to="'/homes?estate=' + home.estate_id">{{ home.estate }}房屋名册</RouterLink></template>
        <button @click="asks = 'reveal'">查看联系方式</button>
        <button v-if="!home.retired_at" @click="asks = 'transfer'">登记过户</button>
        <MenuButton words="更多">
          <button v-if="mayHandleDoubts()" @click="asks = 'deny'">登记业主否认</button>
          <HomePlace v-if="!home.retired_at" :home="home" />
          <DeedButton v-if="home.added_by_hand && !home.retired_at" words="删除" title="删除这一户？" reason="删除原因" :run="remove">{{ home.label }}。只用于删除新增时录错的房屋，删除后不能恢复。</DeedButton>
        </MenuButton>
        <button v-if="!home.retired_at" class="go" @click="asks = 'correct'">{{ home.incomplete ? '补全' : '更正' }}</button>
      </PageHead>
      <p v-if="home.retired_at" class="told" role="status">这一户已于{{ fullDay(home.retired_at) }}注销。注销有误的，在下方“变更登记”中撤回；随小区注销的，到<RouterLink :to="'/estates/' + home.estate_id">小区页面</RouterLink>撤回。</p>
      <DoubtList :home-id="id" />
      <div class="two">
        <section class="card">
          <h2>产权人 <small v-if="home.incomplete" class="late">{{ CODES.incomplete[home.incomplete] ?? '信息不全' }}</small></h2>
          <p v-if="!home.owners?.length">名册里没有产权人。</p>
          <table v-else class="t tight">
            <thead><tr><th>姓名</th><th>证件号码</th><th>电话</th><th>份额</th><td /></tr></thead>
            <tbody>
              <tr v-for="o in home.owners" :key="o.id">
                <td>{{ o.name_masked }} <span v-if="o.kind === 'organisation'" class="tag none">单位</span></td>
                <td>{{ o.document_masked }} <small v-if="o.document_kind && o.document_kind !== 'id_card'" class="soft">{{ CODES.document_kind[o.document_kind] }}</small> <span v-if="o.document_masked && !o.document_sound" class="tag late">号码不对</span></td>
                <td>{{ o.phone_masked }}</td><td>{{ o.share }}</td>
                <td><span v-if="deaths[o.id]" class="tag none">{{ fullDay(deaths[o.id]!) }}去世</span><OwnerDeath v-else-if="o.kind !== 'organisation' && !home.retired_at" :home-id="id" :owner="o" /></td>
              </tr>
            </tbody>
          </table>
          <p v-if="Object.keys(deaths).length" class="hint">继承人已办理不动产登记的，请登记过户；尚未办理的，请<RouterLink to="/representations">登记为继承人</RouterLink>。</p>
          <FormerOwners v-if="page.data.value?.former_owners && !home.retired_at" :home-id="id" :owners="page.data.value.former_owners" />
        </section>
        <section class="card">
          <h2>房屋</h2>
          <dl>
            <dt>面积</dt><dd>{{ home.area_m2 === null ? '不明' : area(home.area_m2) + ' ㎡' }} <small class="soft">{{ CODES.area_source[home.area_source] }}</small></dd>
            <dt>楼层</dt><dd>{{ home.floor ?? '不明' }}</dd>
            <dt>用途</dt><dd>{{ CODES.use[home.use] ?? '未填写' }}</dd>
            <dt>产权性质</dt><dd>{{ CODES.tenure[home.tenure] ?? '未填写' }}</dd>
            <dt>不动产权证</dt><dd>{{ home.certificate_masked || '未填写' }}</dd>
          </dl>
        </section>
      </div>
      <HomeRemark :page="page.data.value!" :refresh="refresh" @transfer="asks = 'transfer'" />
      <HomeContacts v-if="!home.retired_at" :page="page.data.value!" :refresh="refresh" />
      <HomeDealings :page="page.data.value!"><HomeFund v-if="!home.retired_at" :id="id" :raised="page.data.value!.raised" @changed="page.refresh" /></HomeDealings>
      <EndingList :of="id" />
      <section v-if="history.data.value?.total" class="card">
        <h2>修改记录</h2>
        <ul class="story">
          <li v-for="change in history.data.value.items" :key="change.id">
            <time>{{ fullDayAndTime(change.at) }}</time>
            <span>
              {{ change.reason || '导入名册' }}
              <small>{{ change.staff?.name }}　{{ change.fields.map((f) => CODES.home_field[f]).join('、') }}</small>
              <small v-if="change.fields.includes('note') && change.before.note_masked">
                原备注：{{ change.before.note_masked }}
              </small>
            </span>
          </li>
        </ul>
      </section>
      <HomeCorrection v-if="asks === 'correct'" :home="home" @close="asks = ''" @stored="asks = ''" />
      <HomeTransfer v-if="asks === 'transfer'" :home="home" :has-death="Object.keys(deaths).length > 0" @close="asks = ''" @stored="asks = ''" />
      <DenialDialog v-if="asks === 'deny'" :home-id="id" @close="asks = ''" />
      <RevealDialog v-if="asks === 'reveal'" :title="home.label + ' 的联系方式'" :headings="['姓名', '电话', '证件号码', '通讯地址']" :reveal="reveal" @close="asks = ''" />
    </template>
  </LoadState>
</template>

<style scoped>
.told a, .hint a { text-decoration: underline; }
dl { display: grid; grid-template-columns: auto 1fr; gap: 6px 16px; margin-bottom: 0; }
dt { color: var(--ink-2); }
dd { margin: 0; }
.story li { grid-template-columns: 180px 1fr; }
</style>
