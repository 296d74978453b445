<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '../api/action'
import { want, type Schema } from '../api/client'
import { writeTo } from '../drafts/useEdit'
import ActionNote from '../parts/ActionNote.vue'
import { CODES } from '../words'
import ContactsForm from './ContactsForm.vue'

// Who lives in a home, and how its owners can be reached.
const props = defineProps<{ page: Schema['StaffHomePage']; refresh: () => Promise<unknown> }>()
const editing = ref(false)

const mark = useAction(async (owner_id: string, position: number, marks: { wrong?: boolean; no_sms?: boolean }) => {
  const { id, version } = props.page.home
  const body = { owner_id, position, version, ...marks }
  const params = { path: { id } }
  await want(writeTo(props.page).PATCH('/api/v1/staff/properties/{id}/number-marks', { params, body }))
  await props.refresh()
})
</script>

<template>
  <section class="card">
    <h2>居住与联系</h2>
    <p>
      居住情况：{{ CODES.occupancy[page.home.occupancy ?? ''] ?? '不明' }}
      <button class="link" @click="editing = true">登记居住情况和地址</button>
      <button class="link" @click="editing = true">修改其他电话</button>
    </p>
    <div v-for="owner in page.contacts" :key="owner.owner_id" class="owner">
      <span>{{ owner.name_masked }}的通讯地址：{{ owner.address_masked || '未登记' }}</span>
      <div>
        <div v-for="(number, i) in owner.numbers" :key="i">
          {{ i ? '本户其他电话' : '电话' }} {{ number.phone_masked }}
          <span v-if="number.wrong" class="tag late">号码有误</span>
          <span v-if="number.no_sms" class="tag none">不收短信</span>
          <button class="link" @click="mark.run(owner.owner_id, i, { wrong: !number.wrong })">
            {{ number.wrong ? '取消有误标记' : '标记有误' }}
          </button>
          <button v-if="number.mobile" class="link" @click="mark.run(owner.owner_id, i, { no_sms: !number.no_sms })">
            {{ number.no_sms ? '恢复短信' : '停发短信' }}
          </button>
        </div>
        <span v-if="!owner.numbers.length" class="soft">无有效电话</span>
      </div>
    </div>
    <p v-if="!page.contacts.length && page.home.other_phones_masked">
      本户其他电话 {{ page.home.other_phones_masked.join('、') }}
    </p>
    <p v-if="page.contacts.some((owner) => owner.numbers[0]?.wrong)" class="hint">
      问到新号码后，点页面上方的“{{ page.home.incomplete ? '补全' : '更正' }}”填写，标记随之消除。
    </p>
    <ActionNote :refused="mark.refused.value" />
    <ContactsForm v-if="editing" :page="page" :refresh="refresh" @close="editing = false" />
  </section>
</template>

<style scoped>
.owner {
  display: grid;
  grid-template-columns: 2fr 3fr;
  gap: 16px;
  align-items: baseline;
  margin-top: 6px;
}
.link,
.tag {
  margin-left: 12px;
}
</style>
