<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import { useAction } from '../api/action'
import { api, want, type Schema } from '../api/client'
import ActionNote from '../parts/ActionNote.vue'
import { newCode, type DraftOption } from './draft'

// Finds a candidate in the owners' list, by door or by full name. Reading a name is logged.
const props = defineProps<{ estate: string; taken: DraftOption[] }>()
const emit = defineEmits<{ found: [candidate: DraftOption] }>()
type Hit = Schema['ReportingHit']
const words = ref('')
const homes = shallowRef<Hit[]>([]) // to choose from
const owners = shallowRef<DraftOption[]>([]) // of one home, to choose from
const note = ref('')

async function search(kind: 'home' | 'person') {
  const query = { q: words.value.trim(), kind, estate_id: props.estate, page_size: 50 }
  const { items, more } = await want(api.GET('/api/v1/staff/search', { params: { query } }))
  return { found: items.filter((hit) => hit.estate_id === props.estate), more }
}

const find = useAction(async () => {
  homes.value = owners.value = []
  note.value = ''
  const byDoor = await search('home')
  const { found, more } = byDoor.found.length ? byDoor : await search('person')
  const [first] = found
  if (first?.certain || (first?.kind === 'person' && found.length === 1)) return open.run(first)
  homes.value = found
  if (!first) note.value = '本小区名册中未找到，请输入完整的姓名或门牌。'
  else if (more) note.value = `只列出前 ${found.length} 户，请输入完整的门牌。`
})

const open = useAction(async (hit: Hit) => {
  const params = { path: { id: hit.id } }
  const [home, revealed] = await Promise.all([
    want(api.GET('/api/v1/staff/properties/{id}', { params })),
    want(api.POST('/api/v1/staff/properties/{id}/reveal', { params, body: { reason: '登记业主委员会候选人' } })),
  ])
  homes.value = []
  owners.value = revealed.owners
    .filter((o) => o.kind !== 'unknown' && (hit.kind === 'home' || o.name === words.value.trim()))
    .map((o) => ({
      code: newCode(),
      label: o.name,
      owner_id: o.id,
      property_id: hit.id,
      home: home.label,
      consented: false,
    }))
  if (!owners.value.length) note.value = '该房屋没有登记相应的产权人，请先补全名册。'
  if (owners.value.length === 1) add(owners.value[0]!)
})

function add(candidate: DraftOption) {
  owners.value = []
  words.value = ''
  if (props.taken.some((c) => c.owner_id === candidate.owner_id)) note.value = candidate.label + '已在候选人名单中。'
  else emit('found', candidate)
}
</script>

<template>
  <form @submit.prevent="find.run">
    <input
      v-model="words"
      class="in"
      aria-label="候选人的门牌或姓名"
      placeholder="输入门牌或姓名，从业主名册中选择"
      required
      :disabled="!estate"
    />
    <button :disabled="!estate || find.busy.value">添加候选人</button>
  </form>
  <p v-if="homes.length || owners.length" class="found">
    <span class="soft">{{ homes.length ? '请选择房屋' : '请选择产权人' }}</span>
    <button v-for="hit in homes" :key="hit.id" @click="open.run(hit)">
      {{ hit.kind === 'home' ? hit.label : hit.detail }}
    </button>
    <button v-for="owner in owners" :key="owner.code" @click="add(owner)">{{ owner.label }}</button>
  </p>
  <p v-if="note" class="told" role="alert">{{ note }}</p>
  <ActionNote :refused="find.refused.value ?? open.refused.value" />
</template>

<style scoped>
form {
  display: flex;
  gap: 8px;
  margin-top: 4px;
}
.in {
  margin: 0;
}
.found {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 6px;
}
p {
  margin-top: 8px;
}
</style>
