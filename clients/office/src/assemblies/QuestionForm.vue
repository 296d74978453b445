<script setup lang="ts">
import ReplacesField from '../motions/ReplacesField.vue'
import { CODES } from '../words'
import CandidateList from './CandidateList.vue'
import type { AssemblyDraft, DraftQuestion } from './draft'
import OptionList from './OptionList.vue'

defineProps<{ heading: string; estate: string; scope: AssemblyDraft['scope']; single: boolean; removable: boolean }>()
defineEmits<{ remove: [] }>()
const question = defineModel<DraftQuestion>({ required: true })
const MOST_TEXT = 5000
</script>

<template>
  <section class="card">
    <h2>{{ heading }} <button v-if="removable" class="link" @click="$emit('remove')">删除议题</button></h2>
    <div class="form">
      <label v-if="!single">议题名称<input v-model="question.title" maxlength="100" /></label>
      <label :class="{ w: single }"
        >表决问题（印在表决票上）<input v-model="question.question" maxlength="100"
      /></label>
      <div v-if="question.method === 'election'" class="w seats">
        <label
          >选举用途<select v-model="question.purpose">
            <option v-if="!question.purpose" :value="undefined">未注明</option>
            <option v-for="(words, code) in CODES.election_purpose" :key="code" :value="code">{{ words }}</option>
          </select></label
        >
        <label>应选名额<input v-model.number="question.seats" type="number" min="1" max="30" /></label>
        <label
          >候补名额<input v-model.number="question.alternates" type="number" min="0" :max="question.seats"
        /></label>
        <label
          >排序规则<select v-model="question.order">
            <option v-for="(words, code) in CODES.election_order" :key="code" :value="code">{{ words }}</option>
          </select></label
        >
        <label
          >末位票数相同时<select v-model="question.tie">
            <option v-for="(words, code) in CODES.election_tie" :key="code" :value="code">{{ words }}</option>
          </select></label
        >
      </div>
      <CandidateList v-if="question.method === 'election'" v-model="question.options" class="w" :estate="estate" />
      <OptionList
        v-else-if="question.method === 'choose_one'"
        v-model="question.options"
        class="w"
        :subject="question.subject"
        :estate="estate"
        :scope="scope"
      />
      <ReplacesField
        v-if="question.method !== 'election'"
        v-model="question.replaces"
        :estate="estate"
        :scope="scope.id"
        :kind="question.kind"
      />
      <label class="w"
        >{{ question.subject === 'rules' ? '草案全文' : '说明（选填）'
        }}<textarea v-model="question.text" :rows="question.method === 'yes_no' ? 9 : 2" />
      </label>
      <p v-if="question.text.length > MOST_TEXT" class="w late" role="alert">
        全文不能超过 {{ MOST_TEXT }} 字。请在此填写要点，并将全文作为附件上传。
      </p>
    </div>
    <p class="hint">
      参与人数和面积均须达到三分之二；{{ question.method === 'yes_no' ? '同意的' : '得票' }}人数和面积均须{{
        question.kind === 'special' ? '达到参与的四分之三' : '超过参与的二分之一'
      }}。
    </p>
  </section>
</template>

<style scoped>
h2 .link {
  margin-left: auto;
  font-size: 13px;
  font-weight: 400;
}
.form {
  grid-template-columns: 2fr 3fr;
  gap: 8px 12px;
}
.seats {
  display: grid;
  grid-template-columns: 64px 64px 3fr 2fr;
  gap: 10px;
}
.seats > :first-child {
  grid-column: 1 / -1;
}
textarea {
  resize: vertical;
}
</style>
