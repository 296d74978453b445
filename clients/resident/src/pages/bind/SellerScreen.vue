<script setup lang="ts">
// What a seller sees in the place of her request: she has nothing to get verified, and may have a paper to fill in.
import { computed } from 'vue'
import CallRow from '../../parts/CallRow.vue'
import MessageScreen from '../../parts/MessageScreen.vue'
import type { Binding } from '../../use/request'
import { sayPaperVote, sayRequest } from '../../words/request'

const props = defineProps<{ binding: Binding }>()
defineEmits<{ edit: [] }>()
defineOptions({ options: { virtualHost: true } })
const line = computed(() =>
  props.binding.paper_votes?.length ? '用送到家的纸质票，或者到社区领一张，填好签名交回。' : '您不用再核实身份。',
)
</script>
<template>
  <MessageScreen title="我家" :who="binding.label" :head="sayRequest(binding).head" :line="line">
    <view v-for="vote in binding.paper_votes" :key="vote.id" class="paper strong">{{ sayPaperVote(vote) }}</view>
    <view v-if="binding.telephone" class="paper list"><CallRow name="社区电话" :number="binding.telephone" /></view>
    <button class="more" @click="$emit('edit')">没有卖，还是我的房子 ›</button>
  </MessageScreen>
</template>
