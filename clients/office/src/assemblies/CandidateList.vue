<script setup lang="ts">
import { ref } from 'vue'
import FormButton from '../parts/FormButton.vue'
import CandidateFinder from './CandidateFinder.vue'
import type { DraftOption } from './draft'

// The candidates of an election, in the order of the ballot.
defineProps<{ estate: string }>()
const candidates = defineModel<DraftOption[]>({ required: true })
const detail = ref('')

const byStrokes = new Intl.Collator('zh-u-co-stroke')
const sort = () => candidates.value.sort((a, b) => byStrokes.compare(a.label, b.label))
async function describe(candidate: DraftOption) {
  candidate.detail = detail.value.trim()
}
const typed = { detail }
</script>

<template>
  <div>
    <CandidateFinder :estate="estate" :taken="candidates" @found="candidates.push($event)" />
    <table v-if="candidates.length" class="t tight">
      <thead>
        <tr>
          <th>候选人</th>
          <th>房屋</th>
          <th>本人同意公示</th>
          <th class="n"><button class="link" @click="sort">按姓氏笔画排序</button></th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="(c, i) in candidates" :key="c.code">
          <td>{{ i + 1 }}. {{ c.label }}</td>
          <td>{{ c.home }}</td>
          <td>
            <label>
              <input v-model="c.consented" type="checkbox" :aria-label="c.label + '本人同意公示'" />
              <span :class="{ 'tag wait': !c.consented }">{{ c.consented ? '已确认' : '待确认' }}</span>
            </label>
          </td>
          <td class="n row-actions">
            <FormButton
              class="link"
              words="简介"
              :title="c.label + '的简介'"
              :aria-label="c.label + '的简介'"
              :keep="typed"
              :keep-for="c.code"
              :run="() => describe(c)"
              @open="detail = c.detail ?? ''"
            >
              <label class="w"
                >简介（向业主公示，须经本人同意；不得填写电话、证件号码）<textarea
                  v-model="detail"
                  rows="4"
                  maxlength="300"
                />
              </label>
            </FormButton>
            <button class="link" :aria-label="'删除' + c.label" @click="candidates.splice(i, 1)">删除</button>
          </td>
        </tr>
      </tbody>
    </table>
  </div>
</template>

<style scoped>
table {
  margin-top: 8px;
}
.t td:first-child {
  min-width: 6em;
}
td label {
  display: flex;
  align-items: center;
  gap: 6px;
  white-space: nowrap;
}
td input {
  width: auto;
  margin: 0;
}
</style>
