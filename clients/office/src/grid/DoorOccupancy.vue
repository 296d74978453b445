<script setup lang="ts">
import { ref } from 'vue'
import FormDialog from '../parts/FormDialog.vue'
import { CODES } from '../words'
import type { Contacts } from './kept'

// What was learnt at a door. It shows nothing of what is stored.
defineProps<{ label: string }>()
const emit = defineEmits<{ noted: [contacts: Contacts]; close: [] }>()
const occupancy = ref<Contacts['occupancy']>()
const address = ref('')
const note = () => Promise.resolve(emit('noted', { occupancy: occupancy.value, address: address.value }))
</script>

<template>
  <FormDialog :title="label + ' 谁在住'" deed="记下" :run="note" @close="$emit('close')">
    <div class="w ticks kinds" role="radiogroup" aria-label="居住情况">
      <label v-for="(words, code) in CODES.occupancy" :key="code">
        <input v-model="occupancy" type="radio" name="occupancy" :value="code" :required="!address" />{{ words }}
      </label>
    </div>
    <label class="w">
      业主的通讯地址（选填）
      <textarea
        v-model.trim="address"
        rows="2"
        minlength="6"
        maxlength="200"
        autocomplete="off"
        placeholder="写到门牌号"
      />
    </label>
    <p class="w hint">写错了可以再记一次；记错了门，请告诉社区。</p>
  </FormDialog>
</template>

<style scoped>
.kinds {
  display: flex;
}
.kinds label {
  display: flex;
  gap: 6px;
  flex: 1;
  align-items: center;
  min-height: 48px;
  font-size: 20px;
}
textarea {
  font-size: 18px;
}
</style>
