<script setup lang="ts">
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import { count } from '../words'
import { fullTime } from './actions'

// Whether lines were deleted, changed or reordered in the database.
const { data: report, failed, loading, refresh } = useQuery(() => want(api.GET('/api/v1/staff/audit/integrity')))

function periodOf({ after, before }: Schema['NumberGap']): string {
  if (after && before) return `在 ${fullTime(after)} 与 ${fullTime(before)} 之间`
  if (after) return `在 ${fullTime(after)} 之后`
  return before ? `在 ${fullTime(before)} 之前` : '全部记录'
}
</script>

<template>
  <section class="card integrity" :class="{ broken: report && !report.intact }">
    <div role="status">
      <p v-if="failed" class="late">完整性校验未完成：{{ failed.message }}</p>
      <p v-else-if="!report">正在校验记录是否完整……</p>
      <p v-else-if="report.intact">
        <span class="tag done">校验通过</span>
        已校验 {{ count(report.lines) }} 条记录，未发现删除、改动或调换顺序。
        <span class="soft">{{ fullTime(report.checked_at) }}</span>
      </p>
      <template v-else>
        <h2>操作记录不完整或已被改动</h2>
        <template v-if="report.missing">
          <p>至少缺少 {{ count(report.missing) }} 条记录：</p>
          <ul>
            <li v-for="gap in report.gaps" :key="gap.first">
              序号 {{ gap.first === gap.last ? gap.first : `${gap.first} 至 ${gap.last}` }}，{{ periodOf(gap) }}
            </li>
          </ul>
        </template>
        <template v-if="report.changed">
          <p>有 {{ count(report.changed) }} 条记录被改动或调换了顺序：</p>
          <ul>
            <li v-for="line in report.changed_lines" :key="line.id">序号 {{ line.number }}，{{ fullTime(line.at) }}</li>
          </ul>
        </template>
        <p class="hint">
          校验范围是本系统所有辖区，每类最多列出 100 处。从备份恢复也会留下缺口，请核对缺口前后有无恢复记录；
          没有的，请保全数据库和备份，并报告主管部门。
        </p>
      </template>
    </div>
    <button :disabled="loading" @click="refresh">重新校验</button>
  </section>
</template>

<style scoped>
.integrity {
  display: flex;
  gap: 16px;
  align-items: baseline;
  justify-content: space-between;
}
.integrity button {
  flex: none;
}
.broken h2 {
  color: var(--seal);
}
ul {
  margin: 4px 0 10px;
  padding-left: 20px;
  list-style: disc;
}
</style>
