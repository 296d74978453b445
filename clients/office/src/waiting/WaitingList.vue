<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { useAction } from '../api/action'
import { api, want } from '../api/client'
import ActionNote from '../parts/ActionNote.vue'
import DeedDialog from '../parts/DeedDialog.vue'
import LineIcon from '../parts/LineIcon.vue'
import { count } from '../words'
import { nameAnswer, type Answer } from './answers'
import WaitingTable from './WaitingTable.vue'

// Accepts the ticked answers or refuses one, and says what came of each.
const props = defineProps<{ answers: Answer[]; origin: { words: string; to: string }; reload: () => Promise<void> }>()
const BATCH = 500 // the most that the server decides at once
const OUTCOMES = { accept: 'accepted', refuse: 'refused' }
const table = ref<InstanceType<typeof WaitingTable>>()
const ticked = computed(() => table.value?.ticked ?? [])
const refusing = shallowRef<Answer>()
const done = ref('')
const surprises = ref<string[]>([])

async function decide(deed: keyof typeof OUTCOMES, answers: Answer[]): Promise<void> {
  const names = new Map(answers.map((answer) => [answer.id, nameAnswer(answer)]))
  let decided = 0
  done.value = ''
  surprises.value = []
  try {
    for (let from = 0; from < answers.length; from += BATCH) {
      const body = { [deed]: answers.slice(from, from + BATCH).map((answer) => answer.id) }
      const { items } = await want(api.POST('/api/v1/staff/waiting-answers/decide', { body }))
      const others = items.filter((item) => item.outcome !== OUTCOMES[deed])
      decided += items.length - others.length
      surprises.value.push(...others.map((item) => `${names.get(item.id)}：${item.message}`))
    }
  } finally {
    await props.reload() // also after an error, before which some batches may have been decided
    if (decided)
      done.value = deed === 'accept' ? `已计入 ${count(decided)} 户。` : `${nameAnswer(answers[0]!)}：没有计入。`
    if (deed === 'accept' || surprises.value.length) scrollTo(0, 0)
  }
}
const accept = useAction(() => decide('accept', ticked.value))
</script>

<template>
  <div v-if="surprises.length" class="told outcome" role="alert">
    <b>这 {{ surprises.length }} 户没有办成</b>
    <p v-for="(surprise, i) in surprises" :key="i">{{ surprise }}</p>
  </div>
  <p v-if="done || !answers.length" class="told ok outcome across">
    <span role="status">{{ done }}{{ answers.length ? '' : '没有等着核对的手机作答了。' }}</span>
    <RouterLink class="button" :class="{ go: !answers.length }" :to="origin.to">回到{{ origin.words }}</RouterLink>
  </p>
  <template v-if="answers.length">
    <WaitingTable ref="table" :answers="answers" :is-busy="accept.busy.value" @refuse="refusing = $event" />
    <section class="card across accepting" aria-label="计入">
      <b>已选 {{ count(ticked.length) }} 户</b>
      <span class="soft">只计入这次的回答，不算核实了身份；计错了，须由同事撤回</span>
      <ActionNote :refused="accept.refused.value" />
      <button class="go" :disabled="!ticked.length || accept.busy.value" @click="accept.run">
        <LineIcon name="check" /> 计入这 {{ count(ticked.length) }} 户
      </button>
    </section>
  </template>
  <DeedDialog
    v-if="refusing"
    title="不计入这份回答？"
    deed="不计入"
    stay="先留着"
    :run="() => decide('refuse', [refusing!])"
    @close="refusing = undefined"
  >
    <p>
      <b>{{ nameAnswer(refusing) }}</b>，{{ refusing.title }}
    </p>
    <p>回答随即删除，不能恢复。居民会得知这一份没有计入，看不到原因。截止前，这户还可以交纸质的。</p>
  </DeedDialog>
</template>

<style scoped>
.outcome {
  margin-bottom: 12px;
}
.across {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 8px 12px;
}
.across > :last-child {
  margin-left: auto;
}
.accepting {
  position: sticky;
  bottom: 14px;
  padding: 9px 12px 9px 20px;
  border-color: var(--brand);
  box-shadow: 0 4px 18px rgba(28, 38, 48, 0.16);
}
.accepting b,
.accepting button {
  font-size: 16px;
}
.accepting button {
  padding: 9px 22px;
}
</style>
