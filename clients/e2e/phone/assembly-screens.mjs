// The screens of an assembly, for the test that measures every screen.
import { answerQuestions, company, election, newAssembly, sealWith, submitReview } from './assemblies.mjs'
import * as made from './renewal-world.mjs'
import { ask, colleague, makePerson } from './world.mjs'

const answers =
  (...labels) =>
  (p) =>
    answerQuestions(p, labels)
const forgetDrafts = (route) => async (p) => {
  await p.page.evaluate(() =>
    Object.keys(localStorage).forEach((key) => key.includes('draft.') && delete localStorage[key]),
  )
  await p.go(route)
}

/** assemblyScreens are [name, page, steps…] by who holds the phone. */
export async function assemblyScreens() {
  const [open, sealed] = [await newAssembly(), await newAssembly()]
  const [one, several] = [await newAssembly(company), await newAssembly(election)]
  const [owner, twice, reader] = [await open.owner(), await open.owner(), await sealed.owner()]
  await twice.cast('agree', 'A', 'ABC')
  await open.enterPaper(twice.voter, 'agree', 'oppose', 'ABD')
  const confirm = `/staff/motions/${open.id}/ballots/${twice.voter.voter_id}/confirm`
  await ask('POST', confirm, {}, await colleague())
  await open.enterPaper(open.free.shift(), 'oppose', 'B', 'ACE')
  const [binding] = (await ask('GET', '/me', undefined, twice.token)).bindings
  await made.asClerk('POST', `/motions/${open.id}/scrutineers`, { binding_id: binding.id })
  await reader.cast('agree', 'B', 'ABCDE')
  await sealWith(sealed, ['agree', 'B', 'ABCDE'], ['agree', 'B', 'ABCDE'], ['oppose', 'A', 'ABCFG'])

  const [vote, result, papers] = [
    'motion/detail?id=' + open.id,
    'motion/result?id=' + sealed.id,
    'scrutiny/papers?id=' + open.id,
  ]
  const anew = [vote, forgetDrafts(vote), '去投票']
  const toElection = [...anew, answers(['同意'], ['望溪庭'])]
  return {
    [makePerson()]: [
      ['17a-door', 'door/index?scene=m:' + open.id],
      ['17a-text', 'text/index?motion=' + open.id],
    ],
    [owner.openid]: [
      ['17a-home', 'home/index'],
      ['17a-assembly', vote],
      ['17b-yes-or-no', ...anew],
      ['17b-choose-one', ...anew, answers(['同意'])],
      ['17b-details', ...anew, answers(['同意']), '详情'],
      ['17c-sixth-tap', ...toElection, '罗桂兰', '陈守田', '杨素琴', '吴晓荷', '唐文竹', '周启山'],
      ['17d-review', ...toElection, answers(['罗桂兰', '杨素琴', '吴晓荷']), (p) => p.page.waitForTimeout(1100)],
      ['17d-done', vote, submitReview, '拒绝'],
      ['17f-dispute', `motion/dispute?id=${open.id}&voter=${owner.voter.voter_id}`],
      ['17f-single-choice', 'motion/detail?id=' + one.id],
      ['17f-single-election', 'motion/detail?id=' + several.id],
    ],
    [twice.openid]: [
      ['17f-conflict', 'motion/conflict?id=' + open.id],
      ['17f-paper', papers],
      ['17f-paper-differs', papers, '不一样', '下一步'],
    ],
    [reader.openid]: [
      ['17e-results', result],
      ['17e-company', result, '第2题'],
      ['17e-elected', result, '第3题'],
    ],
  }
}
