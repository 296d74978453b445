<script setup lang="ts">
import { computed } from 'vue'
import { isStored, saveLine, type Line } from './lines'

// One typed number with its outcome, or with the question that it waits for.
const props = defineProps<{ estateId: string; line: Line; isCorrected: boolean }>()
const emit = defineEmits<{ correct: []; chosen: [ownerId: string] }>()
const MOST_CHOICES = 8
const STATES = {
  saving: { words: '正在存', tone: 'none' },
  open: { words: '还没有存', tone: 'wait' },
  stored: { words: '已存入名册', tone: 'note' },
  verified: { words: '已核实', tone: 'done' },
  undone: { words: '已撤回', tone: 'none' },
}
const owners = computed(() => props.line.home?.contacts ?? [])
const owner = computed(() => owners.value.find((one) => one.owner_id === props.line.ownerId))
const refused = computed(() => props.line.refused)
const asksOwner = computed((): boolean => props.line.state === 'open' && !owner.value && owners.value.length > 1)
const leadsHome = computed((): boolean => ['owner_bound', 'no_person_listed'].includes(refused.value?.code ?? ''))
const mayRetry = computed((): boolean => {
  const isUnanswered = !!refused.value && [0, 429, 502, 503, 504].includes(refused.value.status)
  return props.line.state === 'open' && isUnanswered
})
const save = (answer?: Parameters<typeof saveLine>[2]): void => saveLine(props.estateId, props.line, answer)
</script>

<template>
  <li :class="{ corrected: isCorrected }">
    <p class="facts">
      <RouterLink v-if="line.home" :to="'/homes/' + line.home.home.id">{{ line.home.home.label }}</RouterLink>
      <span v-else>{{ line.door }}</span>
      <span>{{ owner?.name_masked }}</span>
      <component :is="line.state === 'undone' ? 's' : 'span'">{{ line.phone }}</component>
      <span class="tag" :class="STATES[line.state].tone">{{ STATES[line.state].words }}</span>
      <button v-if="isStored(line) || line.state === 'open'" class="link" @click="emit('correct')">改</button>
    </p>
    <p v-if="line.doors" class="told" role="alert">
      {{ line.doors.note }}
      <button
        v-for="choice in line.doors.choices.slice(0, MOST_CHOICES)"
        :key="choice.id"
        class="link"
        @click="save({ homeId: choice.id })"
      >
        {{ choice.words }}
      </button>
      <span v-if="line.doors.choices.length > MOST_CHOICES">还有别的户，请点“改”，输全门牌。</span>
    </p>
    <p v-else-if="asksOwner" class="told" role="alert">
      是谁的号码？
      <button v-for="(one, i) in owners" :key="one.owner_id" class="link" @click="emit('chosen', one.owner_id)">
        第 {{ i + 1 }} 位 {{ one.name_masked }}
      </button>
    </p>
    <p v-else-if="refused?.code === 'phone_listed'" class="told" role="alert">
      名册上已有号码 {{ owner?.numbers[0]?.phone_masked }}。
      <button class="link" @click="save({ replace: true })">换成新号码</button>
    </p>
    <p v-else-if="refused" class="told" role="alert">
      {{ refused.problem.errors?.[0]?.message ?? refused.message }}
      <RouterLink v-if="leadsHome" :to="'/homes/' + line.home!.home.id">打开房屋页面</RouterLink>
      <button v-if="mayRetry" class="link" @click="save()">再存一次</button>
    </p>
    <p v-for="warning in line.warnings" :key="warning" class="told" role="alert">{{ warning }}。</p>
    <p v-if="line.unbound.length" class="told" role="alert">
      <span>{{ line.unbound.join('。') }}。</span>
      <RouterLink :to="'/homes/' + line.home!.home.id">打开房屋页面</RouterLink>
    </p>
  </li>
</template>

<style scoped>
li {
  padding: 8px 0;
  border-top: 1px solid var(--line);
}
.corrected .facts {
  font-weight: 600;
}
.facts,
.told {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 2px 14px;
}
.facts > :first-child {
  min-width: 120px;
}
.facts > :nth-child(2) {
  min-width: 56px;
}
.facts .link {
  min-width: 40px;
  margin: 0 0 0 auto;
}
.told {
  margin-top: 6px;
  padding: 4px 12px;
}
.told a {
  text-decoration: underline;
}
</style>
