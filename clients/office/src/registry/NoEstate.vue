<script setup lang="ts">
import type { Schema } from '../api/client'

// Why somebody sees no estate, and who can change that.
defineProps<{ day: Schema['ReportingFirstDay'] }>()
</script>

<template>
  <p v-if="day.unassigned" class="told">
    本街道有 {{ day.unassigned }} 个小区已导入名册，但尚未划入社区，所以您看不到。
    属于本社区的，请街道工作人员在小区页面点“更名或调整社区”，不要重复导入。
  </p>
  <p v-else-if="day.elsewhere" class="told">
    本街道已导入的小区都属于其他社区。小区划错的，请街道工作人员调整；您的账号辖区有误的，请管理员修改。
    本社区的名册尚未导入的，可以自己导入。
  </p>
  <p v-else class="soft">尚未导入名册。导入社区现有的产权人表格，小区、楼栋和单元就都有了。</p>
</template>
