<script setup lang="ts">
import { nextTick, ref } from 'vue'
import FormButton from '../parts/FormButton.vue'
import { newQuestion, type DraftQuestion } from './draft'
import { methodInWords, MOST_QUESTIONS, numbered } from './questions'
import { TOPICS, type TopicName } from './templates'

const props = defineProps<{ place: string }>()
const questions = defineModel<DraftQuestion[]>({ required: true })
const at = defineModel<number>('at', { required: true })
const topic = ref<TopicName>('procedure')
const list = ref<HTMLElement>()

async function add() {
  at.value = questions.value.push(newQuestion(topic.value, props.place)) - 1
}
async function step(by: number) {
  at.value = Math.max(0, Math.min(questions.value.length - 1, at.value + by))
  await nextTick()
  list.value?.querySelector<HTMLElement>('.on button')?.focus()
}
function moveUp() {
  questions.value.splice(at.value - 1, 0, ...questions.value.splice(at.value, 1))
  at.value--
}
</script>

<template>
  <section class="card flat">
    <div class="head">
      <h2>
        议题 <small>共 {{ questions.length }} 项</small>
      </h2>
      <button v-if="at > 0" class="link" @click="moveUp">上移</button>
      <FormButton v-if="questions.length < MOST_QUESTIONS" class="link" words="添加议题" deed="添加" :run="add">
        <label class="w"
          >议题类别<select v-model="topic">
            <option v-for="(t, name) in TOPICS" :key="name" :value="name">{{ t.words }}</option>
          </select></label
        >
      </FormButton>
    </div>
    <ul ref="list" class="pick-list" @keydown.up.prevent="step(-1)" @keydown.down.prevent="step(1)">
      <li v-for="(q, i) in questions" :key="q.key" :class="{ on: i === at }">
        <button :aria-current="i === at" @click="at = i">
          <b>{{ numbered(q.title, i, questions.length) }}</b>
          <small class="cut">{{ methodInWords(q) }}</small>
        </button>
      </li>
    </ul>
  </section>
</template>

<style scoped>
.head {
  display: flex;
  align-items: baseline;
  gap: 14px;
  padding: 12px 20px;
}
.head h2 {
  flex: 1;
}
.pick-list li {
  padding: 0;
}
li button {
  display: block;
  width: 100%;
  padding: 7px 20px;
  border: 0;
  border-radius: 0;
  background: none;
  text-align: left;
  white-space: normal;
  outline-offset: -2px;
}
li small {
  display: block;
}
</style>
