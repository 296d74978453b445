<script setup lang="ts">
import { computed, defineAsyncComponent, onErrorCaptured, ref, watchEffect } from 'vue'
import { unanswered } from './api/query'
import { mustSecure, session } from './api/session'
import UnsavedHints from './drafts/UnsavedHints.vue'
import { pageTurn, staleDraft } from './drafts/versions'
import { watchIdleness } from './session/idle'
import { reopenSession } from './session/reopen'
import LogIn from './session/LogIn.vue'
import LogInAgain from './session/LogInAgain.vue'
import SecureAccount from './session/SecureAccount.vue'
import ModalDialog from './parts/ModalDialog.vue'
import SideMenu from './parts/SideMenu.vue'
import BackupWarning from './system/BackupWarning.vue'
import RehearsalNote from './system/RehearsalNote.vue'
import SponsorLine from './system/SponsorLine.vue'
import ErrandBar from './way/ErrandBar.vue'

const GridPage = defineAsyncComponent(() => import('./grid/GridPage.vue')) // on the phone, in the stairwell
const StaleDialog = defineAsyncComponent(() => import('./drafts/StaleDialog.vue'))
const GridAccount = defineAsyncComponent(() => import('./session/GridAccount.vue'))

watchIdleness()
const ready = ref(false)
reopenSession().finally(() => (ready.value = true))
if (session.unasked) ready.value = true // the doors are here already

// A page that was open before a second log-in stays open behind the change of password, with what was typed.
const wasAtWork = ref(false)
watchEffect(() => {
  if (!mustSecure.value) wasAtWork.value = !!session.member
})

const isGrid = computed(() => {
  const { member, unasked, ended } = session
  return member ? member.role === 'grid' && wasAtWork.value : unasked && !ended
})

const broken = ref(false)
onErrorCaptured((error) => {
  console.error(error)
  broken.value = true
})
</script>

<template>
  <template v-if="ready">
    <RouterView v-if="$route.path === '/setup'" :key="$route.fullPath" />
    <GridAccount v-else-if="isGrid && session.member && $route.path === '/account'" />
    <GridPage v-else-if="isGrid" />
    <LogIn v-else-if="!session.member" />
    <main v-else-if="mustSecure && !wasAtWork" class="centred"><SecureAccount :member="session.member" /></main>
    <div v-else class="office">
      <SideMenu :member="session.member" />
      <main id="content">
        <p v-if="broken" class="told" role="alert">页面部分内容显示失败，请刷新。</p>
        <p v-if="unanswered.size" class="told" role="status">部分内容加载失败，正在重试。您填写的内容还在。</p>
        <RehearsalNote />
        <BackupWarning v-if="session.member.rights.includes('backup_warning.read')" :may-manage="session.member.rights.includes('system.manage')" />
        <UnsavedHints />
        <ErrandBar />
        <RouterView :key="`${$route.meta.stays ?? $route.path} ${pageTurn}`" />
        <SponsorLine />
      </main>
    </div>
    <StaleDialog v-if="staleDraft" :draft="staleDraft" />
    <ModalDialog v-if="session.member && mustSecure && wasAtWork" class="secure" stays>
      <SecureAccount :member="session.member" />
    </ModalDialog>
    <LogInAgain v-if="session.ended && session.member" :member="session.member" />
  </template>
</template>

<style scoped>
.centred { display: grid; place-content: center; min-height: 100vh; }
.secure { width: fit-content; }
</style>
