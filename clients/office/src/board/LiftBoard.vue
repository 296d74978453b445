<script setup lang="ts">
import LiftRequests from '../lifts/LiftRequests.vue'
import LoadState from '../parts/LoadState.vue'
import MenuButton from '../parts/MenuButton.vue'
import { LIFT_STAGES } from '../way/stages'
import { may, nameBoard, useBoard } from './board'
import BoardHead from './BoardHead.vue'
import BoardTable from './BoardTable.vue'

const { data: board, failed, refresh } = useBoard('/api/v1/staff/board/lifts')
</script>

<template>
  <LoadState :data="board" :failed="failed" @again="refresh">
    <template v-if="board">
      <BoardHead
        :board="board"
        :title="board.lifts ? nameBoard(board, $route.query, LIFT_STAGES, '部加装电梯') : '加装电梯'"
      >
        <MenuButton v-if="may('lifts.presets')" words="更多">
          <RouterLink class="button" to="/lifts/presets">常用系数表</RouterLink>
        </MenuButton>
        <RouterLink v-if="may('lifts.plan')" class="button go" to="/lifts/new">新建方案</RouterLink>
      </BoardHead>
      <BoardTable :board="board" of="lifts">
        <p v-if="may('lifts.plan')">暂无加装电梯的方案。导入名册以后，点“新建方案”为一个单元测算各户出资。</p>
        <p v-else>暂无加装电梯的方案。街道或社区编制方案以后，列在这里。</p>
      </BoardTable>
      <LiftRequests v-if="board.wishing" :stairwells="board.wishing" />
    </template>
  </LoadState>
</template>
