<script setup lang="ts">
import { RELATIONS } from './survey'

// Who filled the paper in (填写人). It is the last stop of a KeyedForm, where Enter saves.
defineProps<{ isReadByDoor?: boolean }>()
const relation = defineModel<'' | keyof typeof RELATIONS>({ required: true })
</script>

<template>
  <div class="author" role="group" aria-label="填写人" data-keys data-last>
    <span class="asked">填写人 <small class="soft">选填</small></span>
    <label v-for="(words, value) in RELATIONS" :key="value">
      <input v-model="relation" type="radio" name="filled by" :value="value" />{{ words }}
    </label>
    <button v-show="relation" type="button" class="link" @click="relation = ''">清除</button>
    <small v-if="isReadByDoor" class="amber">产权人的留言可电话答复</small>
  </div>
</template>

<style scoped>
.author {
  display: flex;
  flex: 1 1 380px;
  flex-wrap: wrap;
  align-items: center;
  gap: 0 8px;
  min-height: 32px;
  border-radius: var(--radius);
  font-size: 14px;
}
.asked {
  width: 104px;
}
label {
  display: flex;
  align-items: center;
  gap: 4px;
  color: var(--ink);
  font-size: inherit;
}
input {
  width: auto;
  height: auto;
  min-height: 0;
  margin-top: 0;
  margin-bottom: 0;
}
</style>
