<script setup lang="ts">
import type { Schema } from '../api/client'
import { fullDay } from '../words'
import OwnerDeath from './OwnerDeath.vue'

// Votes from before a transfer are still the former owners', so their deaths can still be recorded.
defineProps<{ homeId: string; owners: Schema['RegistryFormerOwner'][] }>()
</script>

<template>
  <div id="former-owners">
    <p v-for="owner in owners" :key="owner.id" :class="owner.lacks_death ? 'told' : 'hint'">
      原产权人 {{ owner.name_masked }}，{{ fullDay(owner.left_on) }}变更。
      <template v-if="owner.lacks_death">已按继承过户，去世登记经复核后，其手机才不能投票，改由继承人投。</template>
      <template v-if="owner.died_on">{{ fullDay(owner.died_on) }}去世。</template>
      <OwnerDeath v-else :home-id="homeId" :owner="owner" />
    </p>
  </div>
</template>

<style scoped>
p {
  margin-top: 8px;
}
</style>
