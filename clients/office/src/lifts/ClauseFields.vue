<script setup lang="ts">
// What the office adds to the printed agreement.
const clauses = defineModel<string[]>({ required: true })
const MOST = 20
</script>

<template>
  <section class="card">
    <h2>补充条款 <small>写入协议，住户签字前可以看到；改动后须重新表决和签字</small></h2>
    <div class="form">
      <div v-for="(_, i) in clauses" :key="i" class="w">
        <label>第 {{ i + 1 }} 条<textarea v-model="clauses[i]" rows="2" maxlength="500" /></label>
        <button type="button" class="link" @click="clauses.splice(i, 1)">删除第 {{ i + 1 }} 条</button>
      </div>
      <p v-if="clauses.length < MOST"><button type="button" @click="clauses.push('')">增加条款</button></p>
    </div>
  </section>
</template>
