<script setup lang="ts">
import { ref } from 'vue'
import { api, want } from '../api/client'
import FormButton from '../parts/FormButton.vue'
import { dateOf } from '../words'

// Opens a project by hand: a second one, or one that the estate's way does not open by itself.
const props = defineProps<{ estateId: string }>()
const thisYear = Number(dateOf().slice(0, 4))
const year = ref(thisYear)
const store = () =>
  want(api.POST('/api/v1/staff/projects', { body: { batch_year: year.value, estate_id: props.estateId } }))
</script>

<template>
  <FormButton words="新建项目" opens-on="open_project" :run="store">
    <label class="w">
      列入哪一年的计划<input v-model.number="year" type="number" min="1990" :max="thisYear + 10" required />
    </label>
  </FormButton>
</template>
