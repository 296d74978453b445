<script setup lang="ts">
import type { Schema } from '../api/client'
import FormButton from '../parts/FormButton.vue'
import YuanField from '../parts/YuanField.vue'
import { CODES } from '../words'
import { moneyOf, useProjectEdit } from './edit'
import { changeTerms } from './writes'

// A project's zone (片区), and the money that its projects share.
const props = defineProps<{ project: Schema['StaffProjectBody'] }>()

const edit = useProjectEdit(
  () => props.project,
  ({ zone = '', number, zone_budget: shared }) => ({
    zone,
    number,
    shared: { total_fen: shared?.total_fen ?? 0, money_fen: moneyOf(shared?.money_fen) },
  }),
)
const { form } = edit

async function store(): Promise<void> {
  const { zone, number, shared } = form
  // A project that joins a zone must not overwrite money that the form has not shown.
  await changeTerms(edit, { zone, number, zone_budget: zone === edit.record.zone ? shared : undefined })
}
</script>

<template>
  <FormButton words="片区" :edit="edit" :run="store">
    <label>片区名称（不属于片区的留空）<input v-model.trim="form.zone" maxlength="100" /></label>
    <label>项目编号<input v-model.trim="form.number" maxlength="32" required /></label>
    <p class="w soft">名称相同的项目属于一个片区，可以共用编号。各小区的名册、表决和进度仍然分开。</p>
    <template v-if="form.zone === edit.record.zone">
      <YuanField v-model="form.shared.total_fen" label="片区共用的总投资" />
      <YuanField
        v-for="(words, source) in CODES.invested_source"
        :key="source"
        v-model="form.shared.money_fen[source]!"
        :label="words"
      />
      <p class="w soft">
        {{ project.zone_projects }} 个小区共用，只计一次。已经填在各小区台账里的投资，不要再填在这里。
      </p>
    </template>
    <p v-else-if="form.zone" class="w soft">保存以后，再打开这里填写共用的投资。原片区的投资不随本项目转移。</p>
  </FormButton>
</template>
