<script setup lang="ts">
// What departments will read of a report whose reporter is hidden from them. The street may edit it.
defineProps<{ isSecret?: boolean }>()
const text = defineModel<string>('text')
const place = defineModel<string>('place')
</script>

<template>
  <label>对外事项<textarea v-model="text" rows="2" required maxlength="2000" /></label>
  <label>对外地点<input v-model="place" maxlength="200" /></label>
  <p>
    部门{{ isSecret ? '、社区' : '' }}和交办单用这两项代替原话。认得出的{{
      isSecret ? '姓名、电话和本人门牌' : '姓名和电话'
    }}已隐去，请再看一遍。
    <template v-if="isSecret">楼层、年龄这类能认出本人的话请删去；事情就在本人家里的，可以写上门牌。</template>
    照片和录音原样转交。
  </p>
</template>
