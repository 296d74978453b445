<script setup lang="ts">
import { computed, nextTick, ref } from 'vue'
import { useAction } from '../api/action'
import { api, want, type Schema } from '../api/client'
import { asRefusal, Refusal } from '../api/refusal'
import { writeNew } from '../drafts/useEdit'
import ModalDialog from '../parts/ModalDialog.vue'
import { area } from '../words'

// The missing area of one home, typed where it is missing; Enter saves it and
// goes on to the next.
const props = defineProps<{ home: Schema['StaffHomeBody'] }>()
const typed = ref('')
const stored = ref<number>()
const field = ref<HTMLInputElement>()
const typedArea = computed(() => Number(typed.value.replace(/[㎡,，\s]/g, '')))
const USUAL_MOST = 300 // ㎡; above it a forgotten decimal point is likelier than such a home
const doubted = ref(false)

const params = { path: { id: props.home.id } }
let seenVersion = props.home.version // a row of a list has no ETag

/** Says what a colleague has stored meanwhile. The next save is made on her version. */
async function explainConflict(failure: unknown): Promise<never> {
  if (asRefusal(failure).status !== 409) throw failure
  const { version, area_m2 } = await want(api.GET('/api/v1/staff/properties/{id}', { params }))
  if (version === seenVersion) throw failure
  seenVersion = version
  const change = area_m2 ? `填了 ${area(area_m2)} ㎡。要改用您填的` : '改了这一户的其他内容。您填的还在'
  throw new Refusal(409, '', `同事刚才${change}，请再按一次保存。`)
}

const save = useAction(async () => {
  const body = {
    area_m2: typedArea.value, area_source: 'registry' as const, version: seenVersion,
    reason: '照不动产权证补面积',
  }
  const home = await want(writeNew.PATCH('/api/v1/staff/properties/{id}', { params, body })).catch(explainConflict)
  const fields = Array.from(document.querySelectorAll<HTMLInputElement>('input[data-area]'))
  fields[fields.indexOf(field.value!) + 1]?.focus()
  stored.value = home.area_m2 ?? undefined
})

function submit() {
  doubted.value = typedArea.value > USUAL_MOST
  if (!doubted.value) void save.run()
}
function confirm() {
  doubted.value = false
  void save.run()
}
async function retype() {
  doubted.value = false
  await nextTick()
  field.value?.select()
}
</script>

<template>
  <span v-if="stored !== undefined" class="met-w" role="status">{{ area(stored) }} ㎡，已保存</span>
  <form v-else @submit.prevent="submit">
    <input ref="field" v-model="typed" class="in" data-area inputmode="decimal" required pattern="[0-9.,，㎡\s]+" :aria-label="home.label + '的面积，平方米'" placeholder="面积" />
    <button :disabled="save.busy.value">保存</button>
    <span v-if="save.refused.value" class="late" role="alert">{{ save.refused.value.fieldError('area_m2') ?? save.refused.value.message }}</span>
  </form>
  <ModalDialog v-if="doubted" :title="`真是 ${area(typedArea)} ㎡ 吗？`" @close="retype">
    <p>{{ home.label }}超过了 {{ USUAL_MOST }} ㎡，是不是漏了小数点？表决按这个面积计票。</p>
    <p class="ends"><button autofocus @click="retype">返回修改</button><button @click="confirm">确认无误，保存</button></p>
  </ModalDialog>
</template>

<style scoped>
form { display: flex; align-items: center; gap: 8px; }
.in { width: 110px; margin: 0; padding: 3px 8px; }
form button { padding: 3px 12px; }
</style>
