<script setup lang="ts">
import { computed, ref } from 'vue'
import type { Schema } from '../api/client'

// One question of the roll. With `yes` it shows the answer that holds, and offers the other one.
const props = defineProps<{ question: Schema['RollQuestion'] & { yes?: boolean }; busy: boolean }>()
const emit = defineEmits<{ answer: [answer: Schema['RollAnswer']] }>()

const WORDS = {
  same_owner: { yes: '是同一个人', no: '不是同一个人' },
  common_room: { yes: '是公共用房', no: '不是公共用房' },
  is_owner: { yes: '是产权人', no: '不是产权人' },
}
const words = computed(() => WORDS[props.question.kind])
const isAnswered = computed((): boolean => props.question.yes !== undefined)
const prefix = computed((): string => (isAnswered.value ? '改为' : ''))
const hasTicks = computed((): boolean => props.question.homes.length > 2 && !props.question.yes)
const ticked = ref<string[]>([...props.question.property_ids])
const isPart = computed((): boolean => ticked.value.length < props.question.homes.length)

const asked = computed((): string => {
  const { kind, homes, yes } = props.question
  if (kind === 'is_owner' && isAnswered.value) return `名册写作租户或家属的人${yes ? '是产权人' : '不是产权人，已移出'}`
  if (isAnswered.value) return yes ? words.value.yes : words.value.no
  if (kind === 'common_room') return `名册写着“${homes[0]?.words ?? ''}”。是公共用房吗？是则不计入表决。`
  if (kind === 'is_owner') return '新名册写的是租户、家属，或者不是姓名。是产权人吗？不是则移出这户的产权人。'
  return '这几户姓名相同而缺证件号码，或者号码相同而姓名不同。是同一个人吗？是则按一人计。'
})

function answer(yes: boolean): void {
  emit('answer', { kind: props.question.kind, property_ids: yes ? ticked.value : props.question.property_ids, yes })
}
</script>

<template>
  <li class="question">
    <p>
      <b>{{ asked }}</b>
    </p>
    <p v-for="home in question.homes" :key="home.property_id" class="home">
      <input v-if="hasTicks" v-model="ticked" type="checkbox" :value="home.property_id" :aria-label="home.label" />
      <RouterLink :to="`/homes/${home.property_id}`" target="_blank" rel="opener">{{ home.label }}</RouterLink>
      <span>{{ home.owners_masked }}</span>
    </p>
    <p v-if="hasTicks" class="hint">只有其中几户是同一个人的，只勾那几户。</p>
    <p class="answers">
      <button v-if="question.yes !== true" :disabled="busy || (hasTicks && ticked.length < 2)" @click="answer(true)">
        {{ isPart ? `勾选的 ${ticked.length} 户` : '' }}{{ prefix }}{{ words.yes }}
      </button>
      <button v-if="question.yes !== false" :disabled="busy || isPart" @click="answer(false)">
        {{ prefix }}{{ words.no }}
      </button>
    </p>
  </li>
</template>

<style scoped>
.question {
  display: grid;
  gap: 4px;
  padding: 12px 0;
  border-top: 1px solid var(--line);
}
.home,
.answers {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 8px;
}
.home input {
  width: auto;
}
</style>
