<script setup lang="ts">
import { computed, ref } from 'vue'
import { movePlace, setMatter, type Draft } from './draft'
import ScopeFields from './ScopeFields.vue'
import { MATTERS, matterOf } from './subjects'

// Who is asked about what. The usual words follow both.
const emit = defineEmits<{ placed: [] }>()
const draft = defineModel<Draft>({ required: true })
const estate = defineModel<string>('estate', { required: true })

const place = ref('')
let placedIn = estate.value // an estate
const matter = computed({ get: () => matterOf(draft.value), set: (name) => setMatter(draft.value, name, place.value) })
const noun = computed(() => (draft.value.kind === 'willingness' ? '征询' : '表决'))

function moved(name: string): void {
  if (!name) return
  movePlace(draft.value, place.value, name)
  place.value = name
  if (placedIn && estate.value !== placedIn) {
    Object.assign(draft.value, { convener: '', ballot_box: '' }) // those of the other community
  }
  placedIn = estate.value
  emit('placed')
}
</script>

<template>
  <ScopeFields v-model="draft.scope" v-model:estate="estate" :question="noun + '范围'" @placed="moved" />
  <label class="w">
    {{ noun }}事项
    <select v-model="matter">
      <option value="" disabled>请选择</option>
      <option v-for="(m, name) in MATTERS" :key="name" :value="name">{{ m.words }}</option>
    </select>
  </label>
  <p v-if="matter && matter !== 'willingness'" class="hint w">
    {{ MATTERS[matter]!.rule }}（《民法典》第二百七十八条）
  </p>
</template>
