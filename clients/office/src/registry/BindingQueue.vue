<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRoute } from 'vue-router'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import LoadState from '../parts/LoadState.vue'
import PageHead from '../parts/PageHead.vue'
import PageTurner from '../parts/PageTurner.vue'
import BindingCase from './BindingCase.vue'
import WrongTries from './WrongTries.vue'

const SIZE = 20
const route = useRoute()
const page = ref(1)
const estate = computed(() => route.query.estate as string | undefined)
const cases = useQuery(() => {
  const query = { status: 'pending' as const, page: page.value, page_size: SIZE, ...(estate.value && { estate_id: estate.value }) }
  return want(api.GET('/api/v1/staff/bindings', { params: { query } }))
})
</script>

<template>
  <PageHead title="核对身份" :estate-id="String($route.query.estate ?? '')" lead="这些居民填的和名册对不上，多半是名册里的电话旧了。见到本人，看过证件，再通过。">
    <template #crumb><RouterLink to="/estates">小区</RouterLink></template>
  </PageHead>
  <WrongTries />
  <section class="card">
    <LoadState :data="cases.data.value" :failed="cases.failed.value" @again="cases.refresh">
      <div v-if="!cases.data.value?.total" class="empty"><p>没有待核对的居民。</p></div>
      <template v-else>
        <ul class="cases"><BindingCase v-for="c in cases.data.value.items" :key="c.id" :case="c" /></ul>
        <PageTurner v-model="page" :total="cases.data.value.total" :size="SIZE" unit="位" />
      </template>
    </LoadState>
  </section>
</template>

<style scoped>
.cases { list-style: none; margin: 0; padding: 0; }
</style>
