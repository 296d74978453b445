<script setup lang="ts">
import { CODES } from '../words'
import { blankOwner, type OwnerRow } from './owners'

// The owners of a home in a form: stored ones are changed or removed, new ones added.
const owners = defineModel<OwnerRow[]>({ required: true })
function remove(row: OwnerRow) {
  if (row.id) row.removed = true
  else owners.value = owners.value.filter((other) => other !== row)
}
</script>

<template>
  <fieldset v-for="(owner, i) in owners" :key="i" class="w">
    <legend>{{ owner.id ? '产权人 ' + owner.label : '新产权人' }}</legend>
    <template v-if="owner.removed">
      <p>保存后不再是产权人。</p>
      <p class="n">
        <button type="button" class="link" :aria-label="'保留 ' + owner.label" @click="owner.removed = false">
          保留
        </button>
      </p>
    </template>
    <template v-else>
      <label>
        姓名<input
          v-model="owner.name"
          :required="!owner.id"
          :placeholder="owner.id && '不修改则留空'"
          maxlength="100"
        />
      </label>
      <label>电话<input v-model="owner.phone" :placeholder="owner.id && '不修改则留空'" maxlength="40" /></label>
      <label>
        证件
        <select v-model="owner.document_kind">
          <option value="">按号码自动识别</option>
          <option v-for="(words, kind) in CODES.document_kind" :key="kind" :value="kind">{{ words }}</option>
        </select>
      </label>
      <label>证件号码<input v-model="owner.document" :placeholder="owner.id && '不修改则留空'" maxlength="64" /></label>
      <label>份额<input v-model="owner.share" placeholder="例如：1/2" maxlength="20" /></label>
      <p class="n remove">
        <button type="button" class="link" :aria-label="'移除 ' + (owner.label || '新产权人')" @click="remove(owner)">
          移除
        </button>
      </p>
    </template>
  </fieldset>
  <p class="w">
    <button type="button" class="link" @click="owners = [...owners, blankOwner()]">增加一位产权人</button>
  </p>
</template>

<style scoped>
fieldset {
  display: grid;
  grid-template-columns: 1fr 1fr;
  gap: 8px;
  border: 1px solid var(--line);
  border-radius: var(--radius);
  padding: 8px 12px 12px;
}
legend {
  font-size: 13px;
  color: var(--ink-2);
}
.remove {
  align-self: end;
}
</style>
