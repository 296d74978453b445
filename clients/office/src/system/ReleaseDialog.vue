<script setup lang="ts">
import { computed, ref } from 'vue'
import { want, type Schema } from '../api/client'
import { useEdit } from '../drafts/useEdit'
import ChoiceBar from '../parts/ChoiceBar.vue'
import FormDialog from '../parts/FormDialog.vue'
import { loadSite } from './site'

const props = defineProps<{ status: Schema['StaffSystemStatusBody'] }>()
const emit = defineEmits<{ close: []; saved: [] }>()
const STATES = { unreleased: '尚未发布', released: '已发布' }
const edit = useEdit(
  () => props.status,
  ({ mini_program }) => ({ state: (mini_program.released ? 'released' : 'unreleased') as keyof typeof STATES }),
  { labels: { state: '发布状态' }, values: { state: STATES }, others: ({ appid }) => ({ '小程序 ID': appid }) },
)
const { form } = edit
const released = computed(() => form.state === 'released')
const isCurrent = ref<boolean>()

async function save() {
  const version = isCurrent.value ? props.status.mini_program.version : undefined
  const body = { appid: edit.record.appid, released: released.value, version }
  await want(edit.PUT('/api/v1/staff/system/mini-program-release', { body }))
  emit('saved')
  await loadSite()
}
</script>

<template>
  <FormDialog
    title="小程序发布状态"
    :deed="released ? '向微信核实并保存' : '保存'"
    :edit="edit"
    :run="save"
    @close="$emit('close')"
  >
    <div class="w"><ChoiceBar v-model="form.state" :choices="STATES" label="发布状态" /></div>
    <template v-if="released">
      <label class="w">
        小程序后台显示的线上版本号
        <select v-model="isCurrent" required>
          <option :value="true">{{ status.mini_program.version }}（本系统的代码包）</option>
          <option :value="false">其他</option>
        </select>
      </label>
      <p class="w">
        新的打印件和群消息将使用小程序 {{ status.appid }} 的码和链接，请先扫一张再张贴。{{
          status.form.web_appid ? '已张贴的公众号二维码继续有效。' : '此前打印的材料不带码，需要的请重新打印。'
        }}
      </p>
    </template>
    <template v-else>
      <p class="w">
        新的打印件和群消息{{
          status.form.web_appid ? '使用公众号的二维码和链接' : '不带码和链接'
        }}。微信提醒打开的是体验版，只有体验成员能打开。
      </p>
      <p v-if="status.mini_program.released" class="w hint">
        这不会使小程序下架，已打印的码、居民的绑定和已投的票都不变。
      </p>
    </template>
  </FormDialog>
</template>
