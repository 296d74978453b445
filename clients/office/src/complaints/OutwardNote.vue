<script setup lang="ts">
import { computed, ref } from 'vue'
import type { Report } from './steps'
import OutwardForm from './OutwardForm.vue'

// Shows the street what others read of a hidden reporter. The form is open while her words wait to be passed on.
const props = defineProps<{ report: Report }>()
const emit = defineEmits<{ changed: [] }>()
const isOpened = ref(false)
const version = computed(() => JSON.stringify(props.report.outward_additions))
const passed = computed(() => props.report.outward_additions?.filter((addition) => !addition.held))

function finish(): void {
  isOpened.value = false
  emit('changed')
}
</script>

<template>
  <OutwardForm
    v-if="isOpened || report.to_pass_on"
    :key="version"
    :report="report"
    @passed="finish"
    @close="isOpened = false"
  />
  <p v-else class="soft outward">
    {{ report.secret && !report.about_community ? '部门和社区' : '部门' }}看到的：{{
      report.report_held ? '没有转交' : report.outward_text
    }}{{ !report.report_held && report.outward_place ? `（${report.outward_place}）` : '' }}
    <span v-for="addition in passed" :key="addition.step_id">补充：{{ addition.outward_text }}</span>
    <button class="link" @click="isOpened = true">修改对外文字</button>
  </p>
</template>

<style scoped>
.outward {
  margin-bottom: 12px;
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
span {
  display: block;
}
</style>
