<script setup lang="ts">
import { computed, ref } from 'vue'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import { useEdit, writeNew } from '../drafts/useEdit'
import FormDialog from '../parts/FormDialog.vue'
import LoadState from '../parts/LoadState.vue'
import PageHead from '../parts/PageHead.vue'

// The classes and contents from which schemes are written.
type Class = Schema['StaffSchemeClassBody']
type Content = Schema['StaffSchemeContentBody']
const catalogue = useQuery(() => want(api.GET('/api/v1/staff/scheme-catalogue')))
const classes = computed(() => catalogue.data.value?.classes ?? [])
const contents = computed(() => catalogue.data.value?.contents ?? [])
const asked = ref<'' | 'class' | 'content'>('')
const classEdit = useEdit(
  () => undefined as Class | undefined,
  ({ name, position, comes_last = false }) => ({ name, position, comes_last }),
  { labels: { position: '排序号', comes_last: '应在安全问题解决后实施' } },
)
const contentEdit = useEdit(
  () => undefined as Content | undefined,
  (content) => ({
    name: content.name,
    unit: content.unit,
    class: content.class,
    position: content.position,
    part: content.part,
    safety: !!content.safety,
    underground: !!content.underground,
    retired: !!content.retired,
  }),
  {
    labels: {
      unit: '计量单位',
      class: '类别',
      position: '排序号',
      part: '对应的政策内容',
      safety: '涉及房屋安全',
      underground: '地下工程',
      retired: '停用',
    },
    values: {
      class: (code: string): string => classes.value.find((group) => group.code === code)?.name ?? '其他类别',
      part: (part: number): string => catalogue.data.value!.parts[part - 1]!,
    },
  },
)
const editedClass = classEdit.form
const editedContent = contentEdit.form

const newRow = (rows: { position: number }[]) => ({
  code: 'own_' + Date.now().toString(36),
  name: '',
  position: Math.max(0, ...rows.map((row) => row.position)) + 10,
})
function openClass(group: Class = newRow(classes.value)): void {
  classEdit.open(group)
  asked.value = 'class'
}
function openContent(content: Content): void {
  contentEdit.open(content)
  asked.value = 'content'
}
function addContent(): void {
  openContent({ ...newRow(contents.value), class: classes.value[0]!.code, class_name: '', part: 1, unit: '' })
}
async function storeClass(): Promise<void> {
  const { code, etag } = classEdit.record
  const request = { params: { path: { code } }, body: editedClass }
  if (etag) await want(classEdit.PUT('/api/v1/staff/scheme-catalogue/classes/{code}', request))
  else await want(writeNew.PUT('/api/v1/staff/scheme-catalogue/classes/{code}', request))
  await catalogue.refresh()
}
async function storeContent(): Promise<void> {
  const { code, etag, categories } = contentEdit.record
  const request = { params: { path: { code } }, body: { ...editedContent, categories } }
  if (etag) await want(contentEdit.PUT('/api/v1/staff/scheme-catalogue/contents/{code}', request))
  else await want(writeNew.PUT('/api/v1/staff/scheme-catalogue/contents/{code}', request))
  await catalogue.refresh()
}
</script>

<template>
  <PageHead title="改造内容目录" lead="编制方案时从目录中选择。已公布的方案不受修改影响。">
    <template #crumb><RouterLink to="/schemes">改造方案</RouterLink></template>
    <button @click="openClass()">新增类别</button>
    <button class="go" :disabled="!classes.length" @click="addContent">新增内容</button>
  </PageHead>
  <LoadState :data="catalogue.data.value" :failed="catalogue.failed.value" @again="catalogue.refresh">
    <section v-for="group in classes" :key="group.code" class="card">
      <h2>
        {{ group.name }}
        <small>
          <button class="link" :aria-label="'修改类别：' + group.name" @click="openClass(group)">修改类别</button>
        </small>
      </h2>
      <table class="t tight">
        <tbody>
          <tr v-for="c in contents.filter((each) => each.class === group.code)" :key="c.code">
            <td>{{ c.name }} <span v-if="c.retired" class="tag none">已停用</span></td>
            <td class="n soft">{{ c.unit }}</td>
            <td class="n edit">
              <button class="link" :aria-label="'修改：' + c.name" @click="openContent(c)">修改</button>
            </td>
          </tr>
        </tbody>
      </table>
    </section>
  </LoadState>
  <FormDialog
    v-if="asked === 'class'"
    title="改造类别"
    deed="保存"
    :edit="classEdit"
    :run="storeClass"
    @close="asked = ''"
  >
    <label>名称<input v-model="editedClass.name" required maxlength="20" /></label>
    <label>排序号<input v-model.number="editedClass.position" type="number" min="0" required /></label>
    <p class="w ticks">
      <label class="w"><input v-model="editedClass.comes_last" type="checkbox" /> 应在安全问题解决后实施</label>
    </p>
  </FormDialog>
  <FormDialog
    v-if="asked === 'content'"
    title="改造内容"
    deed="保存"
    :edit="contentEdit"
    :keep="editedContent"
    :keep-for="contentEdit.record.etag && contentEdit.record.code"
    :run="storeContent"
    @close="asked = ''"
  >
    <label>名称<input v-model="editedContent.name" required maxlength="50" /></label>
    <label>计量单位<input v-model="editedContent.unit" required maxlength="10" /></label>
    <label>
      类别
      <select v-model="editedContent.class">
        <option v-for="group in classes" :key="group.code" :value="group.code">{{ group.name }}</option>
      </select>
    </label>
    <label>排序号<input v-model.number="editedContent.position" type="number" min="0" required /></label>
    <label class="w">
      对应的政策内容
      <select v-model="editedContent.part">
        <option v-for="(words, i) in catalogue.data.value!.parts" :key="i" :value="i + 1">{{ words }}</option>
      </select>
    </label>
    <p class="w ticks">
      <label><input v-model="editedContent.safety" type="checkbox" /> 涉及房屋安全</label>
      <label><input v-model="editedContent.underground" type="checkbox" /> 地下工程</label>
      <label><input v-model="editedContent.retired" type="checkbox" /> 停用</label>
    </p>
  </FormDialog>
</template>

<style scoped>
.edit {
  width: 80px;
}
</style>
