<script setup lang="ts">
// What a waiting request still lacks: a number to call.
import { computed, reactive, ref } from 'vue'
import FormScreen from '../../parts/FormScreen.vue'
import type { Binding } from '../../use/request'
import { useWrite } from '../../use/write'

const props = defineProps<{ binding: Binding }>()
const emit = defineEmits<{ saved: [Binding]; skip: []; edit: [] }>()
defineOptions({ options: { virtualHost: true } })
const phone = ref('')
const head = '请留个电话'
const line = computed(() => (props.binding.to_answer ? '' : '申请收到了。'))
const write = reactive(
  useWrite<Binding>(
    () => 'contact.' + props.binding.id,
    (saved) => emit('saved', saved),
  ),
)

function send() {
  const body = { contact_phone: phone.value.trim() }
  const path = { id: props.binding.id }
  write.submit('您填的', 'bind/request', 'post', '/api/v1/me/bindings/{id}/details', { path, body })
}
</script>
<template>
  <FormScreen
    title="找到您家"
    :who="binding.label"
    :aloud="[head, line]"
    :write="write"
    button="留给社区"
    :ready="!!phone.trim()"
    @send="send"
  >
    <view class="ask">{{ head }}</view>
    <view v-if="line" class="lead plain">{{ line }}</view>
    <view class="field">
      <view class="name">您的电话</view>
      <input v-model="phone" class="input" type="number" aria-label="您的电话" :maxlength="20" />
    </view>
    <view class="lead">社区好联系您，会加密保存。</view>
    <button class="more" @click="emit('edit')">填错了，改一改 ›</button>
    <button class="more" @click="emit('skip')">先不填{{ binding.to_answer ? '' : '，看怎么核实' }} ›</button>
  </FormScreen>
</template>
