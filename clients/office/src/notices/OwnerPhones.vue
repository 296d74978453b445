<script setup lang="ts">
// The owners' mobile numbers in a notice's text. The model holds those whose holders agree to their publication.
defineProps<{ phones: string[] }>()
const agreed = defineModel<string[]>({ required: true })
</script>

<template>
  <div class="told" role="group" aria-label="业主的手机号">
    <p>
      文中有 {{ phones.length }} 个业主的手机号，在居民的手机和张贴的打印件上会遮住中间四位。本人同意公开的，请勾选：
    </p>
    <div class="ticks">
      <label v-for="phone in phones" :key="phone">
        <input v-model="agreed" type="checkbox" :value="phone" /> {{ phone }} 本人同意公开
      </label>
    </div>
  </div>
</template>

<style scoped>
.ticks {
  max-height: 96px;
  margin-top: 6px;
  overflow-y: auto;
}
</style>
