<script setup lang="ts">
import { computed } from 'vue'
import { describeReceived } from '../funds/takings'
import ModalDialog from '../parts/ModalDialog.vue'
import { count, fullDay, homeArea, yuan } from '../words'
import type { Project } from './writes'

// 项目详情: what the ledger holds of a project beside its card, and what each of its steps lacks.
const props = defineProps<{ project: Project }>()
defineEmits<{ close: [] }>()

function describeMoney(group: Project['money_groups'][number]): string {
  if (!group.planned_fen && !group.received_fen && !group.in_kind_fen) return ''
  const planned = group.planned_fen ? ` ${yuan(group.planned_fen)} 元` : '未填'
  const received = group.booked ? ` ${yuan(group.received_fen - group.refunded_fen)} 元` : '未填'
  const beside = group.refunded_fen || group.in_kind_fen ? `（${describeReceived(group)}）` : ''
  return `计划${planned}，到位${received}${beside}`
}

function describeGaps({ missing, optional = [] }: NonNullable<Project['steps']>[number]): string {
  const required = missing.filter(({ code }) => code !== 'step_before').map(({ message }) => message)
  return [...required, ...optional.map(({ message }) => message + '（选填）')].join('\n')
}

const facts = computed(() => {
  const p = props.project
  const all = [
    ['项目编号', p.number],
    ['规模', `${p.buildings} 栋，住宅 ${count(p.households)} 户 ${homeArea(p.area_m2)}`],
    ['代建单位', p.party_name],
    ['改造意愿', p.consents?.willingness_agreement?.words],
    ['方案表决', p.consents?.scheme_agreement?.words],
    ['总投资', p.total_fen ? yuan(p.total_fen) + ' 元' : '未填'],
    ...p.money_groups.map((group) => [group.name, describeMoney(group)]),
    ['验收意见', p.opinion],
    ['居民参与', p.representatives?.summary ?? (p.result && '未登记，由街道或社区补登')],
    ['代表姓名', p.representatives?.names?.join('、')],
    ['具体意见', p.representatives?.opinion],
    ['上报县政府办', p.reported_on && fullDay(p.reported_on)],
    ...(p.steps ?? []).map((step) => [p.way!.step_names[step.step] + '还缺', describeGaps(step)]),
  ]
  return all.filter(([, value]) => value)
})
</script>

<template>
  <ModalDialog :title="project.name" @close="$emit('close')">
    <dl tabindex="0">
      <template v-for="[label, value] in facts" :key="label">
        <dt class="soft">{{ label }}</dt>
        <dd>{{ value }}</dd>
      </template>
    </dl>
    <p class="ends"><button @click="$emit('close')">关闭</button></p>
  </ModalDialog>
</template>

<style scoped>
dl {
  display: grid;
  grid-template-columns: auto minmax(0, 1fr);
  gap: 6px 16px;
}
dd {
  margin: 0;
  white-space: pre-line;
}
</style>
