<script setup lang="ts">
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import { Refusal } from '../api/refusal'
import LoadState from '../parts/LoadState.vue'
import ModalDialog from '../parts/ModalDialog.vue'
import CollectionForm from './CollectionForm.vue'

// Opens the form of a new collection with what the owners were told of the scheme's version that they passed.
const props = defineProps<{ schemeId: string; hasAccount: boolean; running: string[] }>()
defineEmits<{ close: [] }>()

const passed = useQuery(async () => {
  const path = { id: props.schemeId }
  const load = (version = 0) => want(api.GET('/api/v1/staff/schemes/{id}', { params: { path, query: { version } } }))
  const present = await load()
  if (!present.approved_version) throw new Refusal(409, '', '这个方案还没有表决通过，不能按方案筹资。')
  const scheme = present.approved_version === present.version ? present : await load(present.approved_version)
  if (!scheme.residents_part) throw new Refusal(409, '', '表决通过的方案没有安排居民出资。')
  return scheme
})
</script>

<template>
  <CollectionForm v-if="passed.data.value" :scheme="passed.data.value" @close="$emit('close')">
    <p v-if="running.length" class="w told late">
      本小区已有正在进行的筹资：{{ running.join('、') }}。请不要重复收取。
    </p>
    <p v-if="!hasAccount" class="w hint">尚未登记收款账户，居民看到的是“到社区交”。要收转账，请在下一页登记账户。</p>
  </CollectionForm>
  <ModalDialog v-else-if="passed.failed.value" title="发起筹资" @close="$emit('close')">
    <LoadState :data="undefined" :failed="passed.failed.value" thing="这个方案" @again="passed.refresh" />
    <p class="ends"><button type="button" @click="$emit('close')">返回</button></p>
  </ModalDialog>
</template>
