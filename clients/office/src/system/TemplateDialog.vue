<script setup lang="ts">
import { computed, watch } from 'vue'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import { useEdit } from '../drafts/useEdit'
import FormDialog from '../parts/FormDialog.vue'
import LoadState from '../parts/LoadState.vue'
import { encodeValue, newFieldForm, showSample, TYPED, type FieldForm } from './templateFields'

const emit = defineEmits<{ close: []; saved: [] }>()
const NONE = 'none'
const SAMPLES = ['示例：投票提醒', '示例：答复居民']

const { data, failed, refresh } = useQuery(() => want(api.GET('/api/v1/staff/system/message-templates')))
const edit = useEdit(
  () => undefined as Schema['MessagesListTemplateOffer'] | undefined,
  ({ items }) => ({
    id: items.find((t) => t.chosen)?.id ?? NONE,
    templates: items.map(({ id, title, fields }) => ({ id, title, fields: fields.map(newFieldForm) })),
  }),
  { labels: { id: '模板', choice: '内容', wording: '固定文字' }, values: { id: nameTemplate, choice: nameChoice } },
)
const { form } = edit
const templates = computed((): Schema['MessagesTemplateOffer'][] => edit.record?.items ?? [])
const usable = computed(() => templates.value.filter((t) => !t.unfit))
const inUse = computed(() => templates.value.find((t) => t.chosen))
const template = computed(() => usable.value.find((t) => t.id === form.id))
const typed = computed((): FieldForm[] => form.templates?.find((t) => t.id === template.value?.id)?.fields ?? [])
const hasDeadline = computed(() => typed.value.some(({ choice }) => choice === 'opens' || choice === 'closes'))

function nameTemplate(id: string): string {
  return templates.value.find((t) => t.id === id)?.title ?? '不使用模板'
}

function nameChoice(value: string): string {
  const choices = templates.value.flatMap((t) => t.fields).flatMap((field) => field.choices)
  return choices.find((choice) => choice.value === value)?.label ?? '固定文字'
}

// The form opens with the first list that has something to choose.
watch(data, (list) => {
  if (usable.value.length) return
  edit.open(list)
  form.id = (inUse.value ?? usable.value.find((t) => t.long_term) ?? usable.value[0])?.id ?? ''
})

async function save(): Promise<void> {
  if (!form.id) return
  const fields = typed.value.map((field) => ({ key: field.id, value: encodeValue(field) }))
  const body = { template_id: template.value?.id ?? '', fields }
  await want(edit.PUT('/api/v1/staff/system/message-template', { body }))
  emit('saved')
}
</script>

<template>
  <FormDialog title="消息模板" :deed="form.id ? '保存' : '关闭'" :edit="edit" :run="save" @close="$emit('close')">
    <p v-if="failed" class="w told" role="alert">{{ failed.status ? failed.message : '网络连接失败。' }}</p>
    <div v-else-if="!data" class="w"><LoadState :data="data" /></div>
    <p v-else-if="!usable.length" class="w told">
      小程序还没有可用的模板。请在小程序后台的“功能 → 订阅消息”中选用一个带“内容”或“备注”的通知模板。
    </p>
    <label v-else class="w">
      全部微信提醒使用的模板
      <select v-model="form.id">
        <option v-for="t in templates" :key="t.id" :value="t.id" :disabled="!!t.unfit">
          {{ t.title }}（{{ t.unfit || (t.long_term ? '长期订阅' : '一次性订阅') }}）
        </option>
        <option v-if="inUse || edit.overtaken" :value="NONE">不使用模板</option>
      </select>
    </label>
    <p v-if="failed || (data && !usable.length)" class="w"><button type="button" @click="refresh">重新读取</button></p>
    <p v-if="form.id === NONE" class="w told">居民将收不到微信提醒，消息只进入小程序的消息列表。</p>
    <template v-if="template">
      <div v-for="(field, i) in template.fields" :key="template.id + field.key" class="field">
        <label v-if="field.choices.length">
          {{ field.label }}
          <select v-model="typed[i]!.choice" required>
            <option v-for="{ value, label } in field.choices" :key="value" :value="value">{{ label }}</option>
            <option v-if="field.wording_rule" :value="TYPED">固定文字</option>
          </select>
        </label>
        <label v-if="typed[i]!.choice === TYPED">
          {{ field.label }}（{{ field.wording_rule }}）
          <input v-model="typed[i]!.wording" required maxlength="64" />
        </label>
      </div>
      <section v-for="(name, i) in SAMPLES" :key="name" class="sample" :aria-label="name">
        <small class="soft">{{ name }}</small>
        <h3>{{ template.title }}</h3>
        <dl>
          <template v-for="(field, row) in template.fields" :key="field.key">
            <dt class="soft">{{ field.label }}</dt>
            <dd>{{ showSample(field, typed[row]!, i) }}</dd>
          </template>
        </dl>
      </section>
      <p v-if="hasDeadline" class="w told">
        没有开始或截止时间的消息，这一栏会显示消息的时间。宜换用不带这类栏目的模板。
      </p>
      <p v-if="!template.long_term" class="w hint">一次性订阅：居民每同意一次，只能收到一条提醒。</p>
      <p v-if="inUse && !template.chosen" class="w told">更换模板后，居民须重新同意，才能收到提醒。</p>
    </template>
  </FormDialog>
</template>

<style scoped>
.field {
  display: grid;
  gap: 8px;
  align-content: start;
}
.sample {
  padding: 10px 12px;
  border: 1px solid var(--line);
  border-radius: 8px;
}
.sample:first-of-type {
  grid-column-start: 1;
}
h3 {
  margin: 2px 0 6px;
  font-size: 14px;
}
dl {
  display: grid;
  grid-template-columns: auto 1fr;
  gap: 2px 10px;
  margin: 0;
  font-size: 13px;
}
dd {
  margin: 0;
  word-break: break-word;
}
</style>
