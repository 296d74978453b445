<script setup lang="ts">
import { spacePhone } from '../registry/bindings'
import { CODES } from '../words'
import type { Answer } from './answers'

// Who answered for which home, beside the listed owners. The slot stands before the estate.
defineProps<{ answer: Answer }>()
</script>

<template>
  <td>
    <slot />{{ answer.estate }}
    <small class="soft">{{ answer.title.replace(answer.estate, '') }}</small>
  </td>
  <td class="when">{{ answer.label }}</td>
  <td>
    <strong class="person">{{ answer.name }}</strong>
    <small class="soft">{{ CODES.relation[answer.relation] }}</small>
  </td>
  <td class="when">
    <a v-if="answer.phone" :href="'tel:' + answer.phone">{{ spacePhone(answer.phone) }}</a>
    <span v-else class="soft">没留电话</span>
  </td>
  <td class="person" data-label="名册上的房主">{{ answer.listed_names.join('、') || '—' }}</td>
</template>

<style scoped>
.person {
  font-size: 16px;
}
small {
  display: inline-block;
  margin-left: 8px;
  font-size: 13px;
}
</style>
