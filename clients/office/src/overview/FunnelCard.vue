<script setup lang="ts">
import type { Schema } from '../api/client'
import BarLine from '../parts/BarLine.vue'
import { count } from '../words'

type Stage = Schema['StaffStageBody']
defineProps<{ open: Stage; sealed: Stage }>()

const linesOf = (s: Stage) => [
  { words: '应投票', count: s.roll, look: 'third' as const },
  { words: '已联系', count: s.reached, look: 'half' as const },
  { words: '已参与', count: s.participating, look: 'full' as const },
  { words: '同意', count: s.agree, look: 'full' as const },
]
</script>

<template>
  <section class="card">
    <h2>居民同意进展</h2>
    <div class="both">
      <div v-for="[title, stage, link] in [['正在进行', open, 'open'], ['已出结果', sealed, 'closed']] as const" :key="title">
        <p><RouterLink :to="'/motions?status=' + link">{{ title }}</RouterLink> <span class="soft">{{ stage.motions }} 项<template v-if="link === 'closed'">，通过 {{ stage.passed }} 项</template></span></p>
        <table class="t tight">
          <tbody>
            <tr v-for="line in linesOf(stage)" :key="line.words">
              <td>{{ line.words }}</td><td class="gb"><BarLine :whole="stage.roll.heads" :parts="[{ value: line.count?.heads ?? 0, look: line.look }]" /></td>
              <td class="n">{{ line.count ? count(line.count.heads) + ' 户次' : '封存后公布' }}</td>
            </tr>
          </tbody>
        </table>
      </div>
    </div>
    <p class="hint">户指表决名册上的一个表决人，业主表决中同一业主的多套房屋计一户；多项表决合计为户次。选择和选举以作出选择的为同意；业主大会计一项，按同意最少的议题计。</p>
  </section>
</template>

<style scoped>
.both { display: grid; grid-template-columns: 1fr 1fr; gap: 30px; }
</style>
