<script setup lang="ts">
import { onBeforeUnmount, ref } from 'vue'
import { useAction } from '../api/action'
import { api, want, type Schema } from '../api/client'
import ActionNote from '../parts/ActionNote.vue'
import FormDialog from '../parts/FormDialog.vue'

// Loads a building's names and phones for the list of homes: for a purpose that is logged, and for two minutes.
export type Contacts = Map<string, Schema['RegistryRevealedContact'][]>
const props = defineProps<{ id: string; label: string }>()
const contacts = defineModel<Contacts>()
const TWO_MINUTES = 120_000
const asks = ref(false)
const purpose = ref('')
const isStated = ref(false)
let timer = 0

async function reveal(): Promise<void> {
  const request = { params: { path: { id: props.id } }, body: { reason: purpose.value } }
  const { homes } = await want(api.POST('/api/v1/staff/buildings/{id}/reveal', request))
  contacts.value = new Map(homes.map((home) => [home.property_id, home.owners]))
  isStated.value = true
  timer = window.setTimeout(hide, TWO_MINUTES)
}
const again = useAction(reveal)

function hide(): void {
  clearTimeout(timer)
  contacts.value = undefined
}
onBeforeUnmount(hide)
</script>

<template>
  <div class="reveal">
    <template v-if="contacts">
      <button @click="hide">收起姓名和电话</button>
      <span class="soft">两分钟后自动收起。已登记去世的产权人和标记有误的号码不显示。</span>
    </template>
    <template v-else-if="isStated">
      <button :disabled="again.busy.value" @click="again.run()">再看两分钟</button>
      <span class="soft">用途：{{ purpose }}</span>
    </template>
    <button v-else @click="asks = true">查看本栋姓名和电话</button>
    <ActionNote :refused="again.refused.value" />
    <FormDialog v-if="asks" :title="label + '的姓名和电话'" deed="查看" :run="reveal" @close="asks = false">
      <label class="w">
        查看用途<input v-model.trim="purpose" required maxlength="200" placeholder="例如：电话通知本栋业主开会" />
      </label>
      <p class="hint w">每一户都会留下查看记录。不显示证件号码。</p>
    </FormDialog>
  </div>
</template>

<style scoped>
.reveal {
  display: flex;
  flex-wrap: wrap;
  gap: 12px;
  align-items: center;
  margin-bottom: 8px;
}
</style>
