import { createRouter, createWebHashHistory, type LocationQueryRaw } from 'vue-router'
import { toEstateMoney, toLiftMoney, toWorks } from './redirects'

// Clerks have sent these addresses to their colleagues.
const SENT_LINKS: Record<string, LocationQueryRaw> = { papers: { do: 'enter_papers' }, checks: { do: 'check_papers' }, conflicts: { tab: 'conflicts' }, receipts: { tab: 'receipts' } }

// A page is made anew for every address, but for those that `stay`: a draft that
// gets its address when it is first saved, a list beside the case that is open.
export const router = createRouter({
  history: createWebHashHistory('/office/'),
  routes: [
    { path: '/', component: () => import('./session/StartPage.vue') },
    { path: '/today', component: () => import('./today/TodayPage.vue') },
    { path: '/motions', component: () => import('./motions/MotionList.vue') },
    { path: '/motions/new', component: () => import('./motions/MotionDraft.vue'), meta: { stays: 'draft' } },
    { path: '/motions/:id/draft', component: () => import('./motions/MotionDraft.vue'), props: true, meta: { stays: 'draft' } },
    { path: '/motions/:id', component: () => import('./motions/MotionPage.vue'), props: true },
    { path: '/motions/:id/roll-reports', component: () => import('./motions/RollReportsPage.vue'), props: true },
    { path: '/motions/:id/calls', component: () => import('./reach/CallPage.vue'), props: true },
    { path: '/motions/:id/:part(papers|checks|conflicts|receipts)', redirect: (to) => ({ path: '/motions/' + to.params.id, query: { ...to.query, ...SENT_LINKS[String(to.params.part)] } }) },
    { path: '/assemblies/new', component: () => import('./assemblies/AssemblyDraft.vue'), meta: { stays: 'assembly' } },
    { path: '/assemblies/:id/draft', component: () => import('./assemblies/AssemblyDraft.vue'), props: true, meta: { stays: 'assembly' } },
    { path: '/notices', component: () => import('./notices/NoticeList.vue') },
    { path: '/notices/new', component: () => import('./notices/NoticeDraft.vue'), meta: { stays: 'notice' } },
    { path: '/notices/:id/draft', component: () => import('./notices/NoticeDraft.vue'), props: true, meta: { stays: 'notice' } },
    { path: '/notices/batch', component: () => import('./batch/NoticeBatch.vue') },
    { path: '/notices/:id/correct', component: () => import('./notices/NoticeCorrection.vue'), props: true },
    { path: '/notices/:id', component: () => import('./notices/NoticePage.vue'), props: true },
    { path: '/meetings', component: () => import('./notices/MeetingList.vue') },
    { path: '/messages', component: () => import('./messages/UndeliveredList.vue') },
    { path: '/inbox', component: () => import('./messages/InboxPage.vue') },
    { path: '/content-checks', component: () => import('./complaints/ContentChecks.vue') },
    { path: '/surveys', component: () => import('./surveys/SurveyList.vue') },
    { path: '/surveys/new', component: () => import('./surveys/SurveyNew.vue') },
    { path: '/surveys/:id/doors', component: () => import('./surveys/SurveyEntry.vue'), props: true },
    { path: '/surveys/:id', component: () => import('./surveys/SurveyPage.vue'), props: true },
    { path: '/complaints/statistics', component: () => import('./complaints/CaseStatistics.vue') },
    { path: '/complaints/alerts', component: () => import('./complaints/AlertList.vue') },
    { path: '/complaints/new', component: () => import('./complaints/ComplaintNew.vue') },
    { path: '/complaints/:id?', component: () => import('./complaints/ComplaintsPage.vue'), props: true, meta: { stays: 'cases' } },
    { path: '/estates', component: () => import('./board/EstateBoard.vue') },
    { path: '/estates/import', component: () => import('./registry/RosterImport.vue') },
    { path: '/estates/outline', component: () => import('./registry/OutlineImport.vue') },
    { path: '/estates/:id/committee', component: () => import('./committees/CommitteePage.vue'), props: true },
    { path: '/estates/:id/roll', component: () => import('./registry/RollAnswers.vue'), props: true },
    { path: '/estates/:id/phones', component: () => import('./phones/PhonesPage.vue'), props: true },
    { path: '/estates/:id', component: () => import('./registry/EstatePage.vue'), props: true },
    { path: '/homes', component: () => import('./registry/HomeList.vue') },
    { path: '/homes/:id', component: () => import('./registry/HomePage.vue'), props: true },
    { path: '/representations', component: () => import('./registry/RepresentationQueue.vue') },
    { path: '/data-requests', component: () => import('./registry/DataRequests.vue') },
    { path: '/doubts', component: () => import('./doubts/DoubtsPage.vue') },
    { path: '/endings', component: () => import('./endings/EndingsPage.vue') },
    { path: '/schemes', component: () => import('./schemes/SchemeList.vue') },
    { path: '/schemes/catalogue', component: () => import('./schemes/CataloguePage.vue') },
    { path: '/schemes/new', component: () => import('./schemes/SchemeDraft.vue') },
    { path: '/schemes/:id/draft', component: () => import('./schemes/SchemeDraft.vue'), props: true },
    { path: '/schemes/:id', component: () => import('./schemes/SchemePage.vue'), props: true },
    { path: '/projects', component: () => import('./projects/ProjectList.vue') },
    { path: '/projects/candidates', component: () => import('./projects/ProjectCandidates.vue') },
    { path: '/projects/:id', ...toWorks },
    { path: '/lifts', component: () => import('./board/LiftBoard.vue') },
    { path: '/lifts/presets', component: () => import('./lifts/PresetList.vue') },
    { path: '/lifts/new', component: () => import('./lifts/LiftDraft.vue') },
    { path: '/lifts/plans/:id', component: () => import('./lifts/LiftDraft.vue'), props: true },
    { path: '/lifts/:unit', component: () => import('./lifts/LiftPage.vue'), props: true },
    { path: '/funds', component: () => import('./funds/FundsPage.vue') },
    { path: '/funds/collections/:id', component: () => import('./collections/CollectionPage.vue'), props: true },
    { path: '/funds/bank-list', component: () => import('./funds/BankList.vue') },
    { path: '/funds/lift/:id/:part(balances)?', ...toLiftMoney },
    { path: '/funds/estate/:id/:part(balances)?', redirect: toEstateMoney },
    { path: '/assessments', component: () => import('./assessments/AssessmentPage.vue') },
    { path: '/assessments/meetings', component: () => import('./assessments/JointMeetings.vue') },
    { path: '/assessments/weights', component: () => import('./assessments/WeightList.vue') },
    { path: '/assessments/visits', component: () => import('./assessments/SupervisionVisits.vue') },
    { path: '/exports', component: () => import('./exports/ExportsPage.vue') },
    { path: '/setup', component: () => import('./system/SetupPage.vue') },
    { path: '/system', component: () => import('./system/StatusPage.vue') },
    { path: '/settings', component: () => import('./settings/SettingsPage.vue') },
    { path: '/overview', component: () => import('./overview/OverviewPage.vue') },
    { path: '/bindings', component: () => import('./registry/BindingQueue.vue') },
    { path: '/waiting-answers', component: () => import('./waiting/WaitingPage.vue') },
    { path: '/areas', component: () => import('./accounts/AreaList.vue') },
    { path: '/accounts', component: () => import('./accounts/AccountList.vue') },
    { path: '/grid-members', component: () => import('./accounts/GridMembers.vue') },
    { path: '/audit', component: () => import('./accounts/AuditLog.vue') },
    { path: '/account', component: () => import('./session/AccountPage.vue') },
    { path: '/parts', component: () => import('./parts/PartsPage.vue') },
    { path: '/:rest(.*)', component: () => import('./parts/NotFound.vue') },
  ],
})

/** Loads pages one after the other while nobody waits, so that a click shows them at once. */
export function preloadPages([path, ...rest]: string[]) {
  if (!path) return
  requestIdleCallback(async () => {
    const page = router.resolve(path).matched[0]?.components?.default
    if (typeof page === 'function') await (page as () => Promise<unknown>)().catch(() => {}) // the click tries again, and tells
    preloadPages(rest)
  })
}
