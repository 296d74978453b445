<script setup lang="ts">
import { computed, reactive } from 'vue'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import { endingsVersion } from '../endings/endings'
import FormDialog from '../parts/FormDialog.vue'
import LoadState from '../parts/LoadState.vue'
import ModalDialog from '../parts/ModalDialog.vue'
import { CODES } from '../words'
import { describeAct } from './doubts'

// An owner says at the counter that an entry is not hers.
const props = defineProps<{ homeId: string }>()
defineEmits<{ close: [] }>()

const TITLE = '登记业主否认'
const form = reactive({ entryId: '', name: '', words: '' })
const { data, failed, refresh } = useQuery(() =>
  want(api.GET('/api/v1/staff/properties/{id}/entries', { params: { path: { id: props.homeId } } })),
)
const entries = computed(() => data.value?.items ?? [])
const chosen = computed(() => entries.value.find((entry) => entry.id === form.entryId))

async function deny(): Promise<void> {
  const params = { path: { id: props.homeId, entry_id: form.entryId } }
  const body = { name: form.name, words: form.words }
  await want(api.POST('/api/v1/staff/properties/{id}/entries/{entry_id}/denial', { params, body }))
  endingsVersion.value++
}
</script>

<template>
  <FormDialog
    v-if="entries.some((entry) => !entry.status)"
    :title="TITLE"
    deed="登记"
    :run="deny"
    @close="$emit('close')"
  >
    <div class="w" role="radiogroup" aria-label="否认哪一项">
      <p class="soft">否认哪一项</p>
      <label v-for="entry in entries" :key="entry.id" class="entered-act">
        <input v-model="form.entryId" type="radio" name="entry" :value="entry.id" :disabled="!!entry.status" required />
        {{ entry.title }}：{{ describeAct(entry) }}{{ entry.status ? `（${CODES.doubt_status[entry.status]}）` : '' }}
      </label>
    </div>
    <label class="w">来人姓名<input v-model="form.name" required maxlength="50" autocomplete="off" /></label>
    <label class="w">来人的说明（选填）<textarea v-model="form.words" rows="2" maxlength="500" /></label>
    <p class="w hint">请查验证件：来人须是签字当天的产权人或其继承人。登记后由其他工作人员核实，作废以前仍然有效。</p>
    <p v-if="chosen?.motion_open" class="w told">投票尚未截止，请告诉业主现在仍可自己投票。</p>
    <p v-if="chosen?.survey_open" class="w told">问卷尚未截止，请告诉业主现在仍可自己在手机上作答。</p>
  </FormDialog>
  <ModalDialog v-else :title="TITLE" @close="$emit('close')">
    <LoadState :data="data" :failed="failed" @again="refresh">
      <p>
        {{
          entries.length
            ? '代本户录入的各项都已登记过否认，进展见本页。'
            : '本户没有工作人员代为录入、仍然有效的投票、改造意愿、签字或出资。'
        }}
      </p>
    </LoadState>
    <p class="ends"><button @click="$emit('close')">返回</button></p>
  </ModalDialog>
</template>

<style scoped>
.entered-act {
  display: flex;
  align-items: center;
  gap: 8px;
  padding: 4px 0;
  color: var(--ink);
  font-size: inherit;
}
.entered-act input {
  flex: none;
  width: auto;
  height: auto;
  min-height: 0;
  margin: 0;
}
</style>
