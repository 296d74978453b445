<script setup lang="ts">
import { session } from '../api/session'
import { describeStatus, type Collection } from './collection'
import SharePaid from './SharePaid.vue'

defineProps<{ collections?: Collection[] }>()
</script>

<template>
  <section v-if="collections?.length" class="card">
    <h2>居民筹资</h2>
    <div v-for="c in collections" :key="c.id" class="collection">
      <p>
        <RouterLink v-if="session.member?.rights.includes('funds.read')" :to="'/funds/collections/' + c.id">{{
          c.title
        }}</RouterLink>
        <template v-else>{{ c.title }}</template>
        <span class="soft"> · {{ c.scope.label }} · {{ c.basis_words }} · {{ describeStatus(c) }}</span>
      </p>
      <SharePaid :collection="c" />
    </div>
    <slot />
  </section>
</template>

<style scoped>
a {
  text-decoration: underline;
}
.collection + .collection {
  margin-top: 16px;
}
</style>
