<script setup lang="ts">
import { computed } from 'vue'
import LineIcon from '../parts/LineIcon.vue'
import { CODES, fullDayAndTime } from '../words'
import BindingPhotos from './BindingPhotos.vue'
import { compareDigits, compareNames, comparePhones, findSlip, spacePhone } from './bindings'
import type { CaseFile, Request } from './bindings'

const props = defineProps<{ request: Request; file: CaseFile; ownerId: string }>()

const isOwner = computed(() => props.request.relation === 'owner')
const owner = computed(() => props.file.owners.find(({ id }) => id === props.ownerId))
const compared = computed(() => (owner.value ? [owner.value] : props.file.owners))
const names = computed(() => compareNames(props.file, owner.value))
const digits = computed(() => compareDigits(props.file, compared.value))
const phones = computed(() => comparePhones(props.file, compared.value))
const slip = computed(() => (isOwner.value ? findSlip(props.file.name, owner.value?.name ?? '') : -1))
const listedPhones = computed(() => compared.value.map((listed) => spacePhone(listed.phone_masked)).filter(Boolean))
const homePage = computed(() => '/homes/' + props.request.property_id)

const headline = computed((): string => {
  if (!isOwner.value) return `${CODES.relation[props.request.relation]}申请绑定`
  if (!props.file.owners.length) return '名册上没有这户的产权人'
  const name = props.file.name ? '姓名' + names.value.words : '没有留姓名'
  if (digits.value.tone === 'done') return name + '，证件后六位一致'
  if (phones.value.tone === 'done') return name + '，电话一致'
  if (digits.value.tone === 'wait') return name + '，证件后六位不同'
  return name + (phones.value.tone === 'wait' ? '，电话没有对上' : '，没有号码可以比对')
})
</script>

<template>
  <section class="card">
    <header>
      <span class="badge"><LineIcon name="user-round-search" /></span>
      <div class="headline-text">
        <h2>{{ headline }}</h2>
        <p class="soft">
          <RouterLink :to="homePage">{{ request.estate }} {{ request.label }}</RouterLink>
          · {{ fullDayAndTime(request.created_at) }} 申请 ·
          {{ file.bound_owners ? `已有 ${file.bound_owners} 位产权人绑定` : '没有其他产权人绑定' }}
        </p>
      </div>
      <div v-if="file.phone" class="n">
        <small class="soft">打给申请人</small>
        <a class="call" :href="'tel:' + file.phone"><LineIcon name="phone" /> {{ spacePhone(file.phone) }}</a>
      </div>
      <span v-else class="soft">申请人没有留电话</span>
    </header>
    <div class="evidence">
      <table>
        <thead>
          <tr>
            <th class="narrow">项目</th>
            <th>申请人填的</th>
            <th>名册上的</th>
            <th v-if="isOwner" class="narrow">比对</th>
          </tr>
        </thead>
        <tbody>
          <tr class="names">
            <td>姓名</td>
            <td v-for="(name, side) in [file.name, compared.map((listed) => listed.name).join('、')]" :key="side">
              <b v-if="name">
                <component :is="i === slip ? 'mark' : 'span'" v-for="(character, i) in [...name]" :key="i">{{
                  character
                }}</component>
              </b>
              <span v-else class="soft">没有</span>
            </td>
            <td v-if="isOwner">
              <span class="tag" :class="names.tone">{{ names.words }}</span>
            </td>
          </tr>
          <tr v-if="isOwner">
            <td>证件后六位</td>
            <td class="soft">{{ file.digits_compared ? '已比对，不保存' : '没有比对记录' }}</td>
            <td class="soft">{{ compared.every((listed) => listed.no_document) ? '没有' : '已登记' }}</td>
            <td>
              <span class="tag" :class="digits.tone">{{ digits.words }}</span>
            </td>
          </tr>
          <tr>
            <td>电话</td>
            <td>
              {{ spacePhone(file.wechat_phone || file.phone) || '没有' }}
              <small v-if="file.phone" class="soft">{{ file.wechat_phone ? '微信验证' : '手填' }}</small>
            </td>
            <td>{{ listedPhones.join('、') || '没有' }}</td>
            <td v-if="isOwner">
              <span class="tag" :class="phones.tone">{{ phones.words }}</span>
            </td>
          </tr>
          <tr>
            <td>身份</td>
            <td>{{ CODES.relation[request.relation] }}</td>
            <td :colspan="isOwner ? 2 : 1">
              {{ file.owners.length ? `产权人 ${file.owners.length} 人` : '没有' }}
              <span v-if="file.owners.length > 1">（{{ file.owners.map((listed) => listed.name).join('、') }}）</span>
            </td>
          </tr>
        </tbody>
      </table>
      <BindingPhotos v-if="file.file_ids.length" :binding-id="request.id" :file-ids="file.file_ids" />
    </div>
    <p v-if="file.remark" class="told">名册备注：{{ file.remark }}</p>
    <p v-if="file.was_owner" class="told">这是原产权人的姓名，房屋已经登记过户。确已卖出的，不应再作为产权人绑定。</p>
    <p v-if="request.reopened_for === 'wrong_number'" class="told">
      这个账号凭名册上的电话核实，那个电话已标为号码有误。请见到本人和证件再通过；通过以前，它在进行中的表决里投的票列入“待核实”。
    </p>
    <p v-if="request.ended_before" class="told">
      该账号与本户的绑定曾被解除，请先<RouterLink :to="homePage">查看原因</RouterLink>。
    </p>
    <p v-if="isOwner && file.owners.some((listed) => listed.deceased || listed.organisation)" class="told">
      名册上有已故的产权人或单位。尚未过户的继承人、单位的代表不列入名册，请<RouterLink to="/representations"
        >登记代表资格</RouterLink
      >。
    </p>
  </section>
</template>

<style scoped>
header,
.evidence {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 12px 16px;
}
.evidence,
.told {
  margin-top: 12px;
}
.badge {
  display: flex;
  padding: 11px;
  border-radius: 12px;
  background: var(--brand-soft);
  color: var(--brand);
  font-size: 21px;
}
.headline-text {
  flex: 1 1 240px;
}
.headline-text h2 {
  font-size: 20px;
}
.headline-text h2 + p {
  margin: 0;
}
p a {
  text-decoration: underline;
}
.call {
  display: block;
  font-size: 24px;
  font-weight: 600;
  line-height: 1.2;
}
table {
  flex: 1 1 420px;
  border-collapse: collapse;
}
th {
  padding: 7px 12px;
  background: var(--ground);
  text-align: left;
}
.narrow {
  width: 104px;
}
td {
  height: 44px;
  padding: 0 12px;
  border-bottom: 1px solid var(--line);
}
td:first-child {
  color: var(--ink-2);
}
.names td {
  height: 66px;
}
.names b {
  font-size: 26px;
  letter-spacing: 2px;
}
mark {
  border-bottom: 3px solid;
  background: var(--wait-soft);
  color: var(--wait);
}
</style>
