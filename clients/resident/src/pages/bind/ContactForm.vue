<script setup lang="ts">
// What a waiting request still lacks: a number to call, or the name of somebody who came with her phone alone.
import { computed, reactive, ref } from 'vue'
import FormScreen from '../../parts/FormScreen.vue'
import type { Binding } from '../../use/request'
import { useWrite } from '../../use/write'
import { sayReceived } from '../../words/request'

const props = defineProps<{ binding: Binding }>()
const emit = defineEmits<{ saved: [Binding]; skip: []; edit: [] }>()
defineOptions({ options: { virtualHost: true } })
const name = ref('')
const phone = ref('')
const asksPhone = computed(() => !props.binding.needs_name || !props.binding.contact_phone_masked)
const head = computed(() => '交给社区核实了，' + (props.binding.needs_name ? '请留个姓名' : '请留个电话'))
const isReady = computed(() => !!(props.binding.needs_name ? name : phone).value.trim())
const write = reactive(
  useWrite<Binding>(
    () => 'contact.' + props.binding.id,
    (saved) => emit('saved', saved),
  ),
)

function send() {
  const body = { name: name.value.trim(), contact_phone: phone.value.trim() }
  const path = { id: props.binding.id }
  write.submit('您填的', 'bind/request', 'post', '/api/v1/me/bindings/{id}/details', { path, body })
}
</script>
<template>
  <FormScreen
    title="找到您家"
    :who="binding.label"
    :aloud="[head, sayReceived(binding)]"
    :write="write"
    button="留给社区"
    :ready="isReady"
    @send="send"
  >
    <view class="ask">{{ head }}</view>
    <view class="lead plain">{{ sayReceived(binding) }}</view>
    <view v-if="binding.needs_name" class="field">
      <view class="name">您的姓名</view>
      <input v-model="name" class="input" aria-label="您的姓名" :maxlength="50" />
    </view>
    <view v-if="asksPhone" class="field">
      <view class="name">您的电话</view>
      <input v-model="phone" class="input" type="number" aria-label="您的电话" :maxlength="20" />
    </view>
    <view class="lead">社区好联系您，会加密保存。</view>
    <button class="more" @click="emit('edit')">
      {{ binding.needs_name ? '填姓名和号码，再核对 ›' : '填错了，改一改 ›' }}
    </button>
    <button class="more" @click="emit('skip')">先不填，看去哪里核实 ›</button>
  </FormScreen>
</template>
