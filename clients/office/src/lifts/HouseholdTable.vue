<script setup lang="ts">
import HundredthsInput from '../parts/HundredthsInput.vue'
import { yuan } from '../words'
import { changeHousehold, findHousehold, usesCoefficients } from './terms'
import type { Door, Household, Share, Sharing } from './terms'

// What holds for single homes. `shares` are the result.
const props = defineProps<{ homes: Door[]; shares?: Share[]; sharing: Sharing }>()
const households = defineModel<Household[]>({ required: true })

const termsFor = (home: Door): Household => findHousehold(households.value, home)
const shareOf = (home: Door) => props.shares?.find((share) => share.property_id === home.property_id)
const isChecked = (event: Event) => (event.target as HTMLInputElement).checked

function set(home: Door, change: Partial<Household>) {
  households.value = changeHousehold(households.value, home, change)
}
</script>

<template>
  <table class="t tight">
    <thead>
      <tr>
        <th>房屋</th>
        <th>参加</th>
        <th v-if="usesCoefficients(sharing)">单独系数（留空按楼层）</th>
        <th v-else-if="sharing.mode === 'fixed'">约定金额（元；不参加的填后加入的价格）</th>
        <th v-else>免出资</th>
        <th>获得补偿（元）</th>
        <th>占用专有部分</th>
        <th class="n">实出（元）</th>
        <th class="n">年运行费（元）</th>
      </tr>
    </thead>
    <tbody>
      <tr v-for="home in homes" :key="home.property_id">
        <td>{{ home.label }}</td>
        <td>
          <input
            type="checkbox"
            :checked="termsFor(home).joins"
            :aria-label="home.label + ' 参加'"
            @change="set(home, { joins: isChecked($event) })"
          />
        </td>
        <td>
          <HundredthsInput
            v-if="usesCoefficients(sharing)"
            key="coefficient"
            :model-value="termsFor(home).coefficient"
            :disabled="!termsFor(home).joins"
            :aria-label="home.label + ' 单独系数'"
            @update:model-value="set(home, { coefficient: $event })"
          />
          <HundredthsInput
            v-else-if="sharing.mode === 'fixed'"
            key="fixed"
            :model-value="termsFor(home).fixed_fen"
            unit="元"
            :aria-label="home.label + ' 约定金额'"
            @update:model-value="set(home, { fixed_fen: $event, coefficient: undefined })"
          />
          <input
            v-else
            type="checkbox"
            :checked="termsFor(home).coefficient === 0"
            :disabled="!termsFor(home).joins"
            :aria-label="home.label + ' 免出资'"
            @change="set(home, { coefficient: isChecked($event) ? 0 : undefined })"
          />
        </td>
        <td>
          <HundredthsInput
            :model-value="termsFor(home).compensation_fen"
            unit="元"
            :aria-label="home.label + ' 获得补偿'"
            @update:model-value="set(home, { compensation_fen: $event })"
          />
        </td>
        <td>
          <input
            type="checkbox"
            :checked="termsFor(home).occupied"
            :aria-label="home.label + ' 占用专有部分'"
            @change="set(home, { occupied: isChecked($event) })"
          />
        </td>
        <td class="n">{{ shares ? yuan(shareOf(home)?.share_fen ?? 0) : '' }}</td>
        <td class="n">{{ shares?.some((s) => s.yearly_fen) ? yuan(shareOf(home)?.yearly_fen ?? 0) : '' }}</td>
      </tr>
    </tbody>
  </table>
</template>

<style scoped>
td :deep(.in) {
  width: 130px;
  margin: 0;
  padding: 2px 8px;
}
</style>
