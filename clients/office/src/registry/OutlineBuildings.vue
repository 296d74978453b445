<script lang="ts">
export interface BuildingRow {
  label: string
  units: number | ''
  first_floor: number | ''
  floors: number | ''
  doors: string
}
</script>

<script setup lang="ts">
// One row for each building of an estate that has no list.
const buildings = defineModel<BuildingRow[]>({ required: true })
const MOST_BUILDINGS = 200
const USUAL_DOORS = ['01、02', '01、02、03', '01、02、03、04', '东户、西户', '东户、中户、西户', '左户、右户']

/** Adds a building like the last one, with the next number. */
function addBuilding(): void {
  const last = buildings.value[buildings.value.length - 1]!
  const next = last.label.replace(/\d+(?=\D*$)/, (digits) => String(Number(digits) + 1))
  buildings.value = [...buildings.value, { ...last, label: next === last.label ? '' : next }]
}

function removeBuilding(at: number): void {
  buildings.value = buildings.value.filter((_, i) => i !== at)
}
</script>

<template>
  <table class="t tight">
    <thead>
      <tr>
        <th>楼栋</th>
        <th>单元数</th>
        <th>起始层</th>
        <th>最高层</th>
        <th class="landing-doors">每个单元每层的门牌</th>
        <td />
      </tr>
    </thead>
    <tbody>
      <tr v-for="(b, i) in buildings" :key="i">
        <td>
          <input v-model.trim="b.label" class="in" required maxlength="20" :aria-label="`第 ${i + 1} 行的楼栋`" />
        </td>
        <td>
          <input
            v-model="b.units"
            class="in"
            type="number"
            required
            min="0"
            max="20"
            :aria-label="b.label + '的单元数'"
          />
        </td>
        <td>
          <input
            v-model="b.first_floor"
            class="in"
            type="number"
            required
            min="1"
            max="40"
            :aria-label="b.label + '的起始层'"
          />
        </td>
        <td>
          <input
            v-model="b.floors"
            class="in"
            type="number"
            required
            min="1"
            max="40"
            :aria-label="b.label + '的最高层'"
          />
        </td>
        <td>
          <input
            v-model.trim="b.doors"
            class="in"
            list="usual-doors"
            required
            maxlength="150"
            placeholder="如 01、02 或 东户、西户"
            :aria-label="b.label + '每层的门牌'"
          />
        </td>
        <td><button v-if="buildings.length > 1" type="button" class="link" @click="removeBuilding(i)">删除</button></td>
      </tr>
    </tbody>
  </table>
  <datalist id="usual-doors"><option v-for="doors in USUAL_DOORS" :key="doors" :value="doors" /></datalist>
  <p><button type="button" :disabled="buildings.length >= MOST_BUILDINGS" @click="addBuilding">再加一栋</button></p>
  <p class="hint">
    门牌照门上写的填：01、02 在三层是 301、302，东户是 3楼东户。不分单元的，单元数填 0。一次最多
    {{ MOST_BUILDINGS }} 栋、5,000 户。个别多出的房屋，存入后在房屋名册中新增。
  </p>
</template>

<style scoped>
input {
  width: 100%;
}
.landing-doors {
  width: 36%;
}
button {
  white-space: nowrap;
}
</style>
