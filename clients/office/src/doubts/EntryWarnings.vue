<script setup lang="ts">
import ModalDialog from '../parts/ModalDialog.vue'

// The server's warnings about a paper that it has taken, where the form closes on success.
const warnings = defineModel<string[]>({ required: true })
</script>

<template>
  <ModalDialog v-if="warnings.length" title="已录入，请核实" @close="warnings = []">
    <p v-for="warning in warnings" :key="warning" class="told" role="alert">{{ warning }}</p>
    <p class="ends"><button @click="warnings = []">知道了</button></p>
  </ModalDialog>
</template>
