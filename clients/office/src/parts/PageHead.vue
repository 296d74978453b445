<script setup lang="ts">
import { session } from '../api/session'

// A head has one green button and at most two others; papers go under 打印 and rare actions under 更多 (MenuButton).
// estateId: the estate that this page belongs to, and leads back to.
defineProps<{ crumb?: string; title: string; lead?: string; estateId?: string | null }>()
const readsEstates = session.member?.rights.includes('registry.read')
</script>

<template>
  <header class="top">
    <div>
      <p class="crumb">
        <RouterLink v-if="estateId && readsEstates" class="back" :to="'/estates/' + estateId">回到小区</RouterLink>
        <slot name="crumb">{{ crumb }}</slot>
      </p>
      <h1>{{ title }}<slot name="tag" /></h1>
      <p v-if="lead" class="lead">{{ lead }}</p>
    </div>
    <div class="acts"><slot /></div>
  </header>
</template>

<style scoped>
.crumb .back { margin-right: 14px; color: var(--brand); }
h1 :slotted(.tag) { margin-left: 10px; font-size: 13px; vertical-align: 4px; }
</style>
