<script setup lang="ts">
// Whether a vote's result comes with the list of doors.
const isOn = defineModel<boolean>()
</script>

<template>
  <div class="w door-list">
    <label><input v-model="isOn" type="checkbox" /> 结果附参与情况表（各门牌是否交票，不含姓名和选择）</label>
    <p v-if="!isOn" class="told">不附此表，业主难以发现他人冒名交票。结果公告将写明未公布，发布后不能再改。</p>
  </div>
</template>

<style scoped>
.door-list label {
  display: block;
}
.door-list label input {
  display: inline;
  width: auto;
  height: auto;
  min-height: 0;
  margin: 0;
  vertical-align: middle;
}
</style>
