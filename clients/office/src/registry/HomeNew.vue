<script setup lang="ts">
import { reactive, ref } from 'vue'
import { useRouter } from 'vue-router'
import { api, want } from '../api/client'
import FormDialog from '../parts/FormDialog.vue'
import FactFields from './FactFields.vue'
import { changedFacts, factsOf } from './facts'
import OwnerFields from './OwnerFields.vue'
import { blankOwner, ownersOf } from './owners'

// A home that the list left out.
const props = defineProps<{ estateId: string; building: string }>()
defineEmits<{ close: [] }>()
const router = useRouter()
const form = reactive({ building: props.building, unit: '', room: '', reason: '' })
const facts = ref(factsOf())
const owners = ref([blankOwner()])

async function store() {
  const params = { path: { id: props.estateId } }
  const body = { ...changedFacts(facts.value), ...form, ...(owners.value.length && { owners: ownersOf(owners.value) }) }
  const home = await want(api.POST('/api/v1/staff/estates/{id}/properties', { params, body }))
  await router.push('/homes/' + home.id)
}
const typed = { form, facts, owners }
</script>

<template>
  <FormDialog
    title="新增房屋"
    deed="保存"
    :keep="typed"
    :keep-for="estateId + building"
    :run="store"
    @close="$emit('close')"
  >
    <div class="w door-fields">
      <label>楼栋<input v-model="form.building" required maxlength="40" placeholder="例如：3栋" /></label>
      <label>单元<input v-model="form.unit" maxlength="40" placeholder="没有则留空" /></label>
      <label>房号<input v-model="form.room" required maxlength="40" placeholder="例如：101" /></label>
    </div>
    <FactFields v-model="facts" />
    <OwnerFields v-model="owners" />
    <label class="w"
      >新增依据<input v-model="form.reason" required maxlength="200" placeholder="例如：不动产权证"
    /></label>
  </FormDialog>
</template>

<style scoped>
.door-fields {
  display: grid;
  grid-template-columns: repeat(3, 1fr);
  gap: 16px;
}
</style>
