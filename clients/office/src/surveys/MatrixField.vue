<script setup lang="ts">
import { computed } from 'vue'
import { choicesOf, firstKeyOf, UNKNOWN, type Answers } from './answers'
import type { Block } from './blocks'

// A matrix of a paper questionnaire, as it was answered.
const props = defineProps<{ rows: Block; number: number }>()
const answers = defineModel<Answers>({ required: true })
const choices = computed(() => [...choicesOf(props.rows[0]), ...(props.rows[0].unknown_option ? [] : [UNKNOWN])])
</script>

<template>
  <div class="matrix">
    <table class="t tight">
      <caption>
        {{
          number
        }}.
        {{
          rows[0].matrix
        }}<span v-if="rows[0].required" class="soft">（必答）</span>
      </caption>
      <thead>
        <tr>
          <th>项目</th>
          <th v-for="c in choices" :key="String(c.value)" class="box">{{ c.words }}</th>
          <td class="clear" />
        </tr>
      </thead>
      <tbody>
        <tr v-for="(row, i) in rows" :key="row.code" :data-keys="firstKeyOf(row)">
          <td>{{ number }}.{{ i + 1 }} {{ row.label }}</td>
          <td v-for="c in choices" :key="String(c.value)" class="box">
            <input
              v-model="answers[row.code]"
              type="radio"
              :name="row.code"
              :value="c.value"
              :aria-label="`${row.label}：${c.words}`"
            />
          </td>
          <td class="clear">
            <button
              v-if="!row.required && answers[row.code] !== undefined"
              type="button"
              class="link"
              @click="answers[row.code] = undefined"
            >
              清除
            </button>
          </td>
        </tr>
      </tbody>
    </table>
  </div>
</template>

<style scoped>
.matrix {
  margin-bottom: 14px;
  overflow-x: auto;
}
caption {
  padding-bottom: 4px;
  font-weight: 600;
  text-align: left;
}
.t .box {
  min-width: 0;
  padding-right: 6px;
  text-align: center;
}
.t .clear {
  width: 3em;
  min-width: 3em;
}
</style>
