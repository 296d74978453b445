<script setup lang="ts">
// In a danger the street learns where the reporter lives, because she may have written only 我家.
defineProps<{ homes: string[] }>()
</script>

<template>
  <p class="told late homes">
    <b>反映人的家：{{ homes.join('、') }}。</b>
    这是本人的住址，不一定是出事的地点。这一行办理单位看不到；要上门的，请马上电话告知。
  </p>
</template>

<style scoped>
.homes {
  margin-bottom: 12px;
}
</style>
