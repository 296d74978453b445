<script setup lang="ts">
// A request that was made only to answer: nobody waits for her, and she can ask to be verified.
import { computed, reactive } from 'vue'
import FormScreen from '../../parts/FormScreen.vue'
import { go, goHome } from '../../platform/navigate'
import { typedRequests, type Binding } from '../../use/request'
import { useWrite } from '../../use/write'
import { lacksNumber, mayTryDigits, sayWays } from '../../words/request'

// `needed`: she has scanned something that takes a verified home.
const props = defineProps<{ binding: Binding; needed: boolean }>()
const emit = defineEmits<{ saved: [Binding]; edit: []; confirmNumber: [] }>()
defineOptions({ options: { virtualHost: true } })

const head = computed(() => (props.needed ? '这件事，要先核实身份' : '现在不用去社区'))
const missed = computed(() => (typedRequests.get(props.binding.id)?.digits ? '您填的，手机上没能对上。' : ''))
const why = '业主投票、签字、出钱和匿名问卷，在手机上办要先核实身份。'
const how = computed(() => sayWays(props.binding))
const write = reactive(
  useWrite<Binding>(
    () => 'verify.' + props.binding.id,
    (saved) => emit('saved', saved),
  ),
)

function send() {
  const path = { id: props.binding.id }
  const body = { to_answer: false }
  write.submit('您的申请', 'bind/request', 'post', '/api/v1/me/bindings/{id}/details', { path, body })
}
</script>
<template>
  <FormScreen
    title="找到您家"
    :who="`${binding.estate} ${binding.label}`"
    :aloud="[head, missed, why, how]"
    :write="write"
    button="我要核实身份"
    ready
    @send="send"
  >
    <view class="ask">{{ head }}</view>
    <view v-if="missed" class="paper warning">{{ missed }}</view>
    <view class="lead plain">{{ why }}</view>
    <view class="paper">{{ how }}</view>
    <button v-if="lacksNumber(binding)" class="more" @click="emit('confirmNumber')">用微信验证手机号 ›</button>
    <button class="more" @click="emit('edit')">
      {{ mayTryDigits(binding) ? '填身份证后6位，在手机上试试 ›' : '填错了，改一改 ›' }}
    </button>
    <button class="more" @click="go('me/move', { id: binding.id })">不是这一户，去掉 ›</button>
    <button class="more" @click="goHome">先不核实，回首页 ›</button>
  </FormScreen>
</template>
