<script setup lang="ts">
// In a danger the street learns where the reporter lives, because she may have written only 我家.
defineProps<{ homes: string[]; isHidden?: boolean }>()
</script>

<template>
  <p class="told late homes">
    <b>反映人的家：{{ homes.join('、') }}。</b>这是本人登记的住址，不一定是出事的地点。只有街道看得到{{
      isHidden ? '；要上门的，请写进“对外地点”或电话告知办理单位' : ''
    }}。
  </p>
</template>

<style scoped>
.homes {
  margin-bottom: 12px;
}
</style>
