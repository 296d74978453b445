// The writes of an assembly's pages, for the test that cuts the line at each moment of each write.
import assert from 'node:assert/strict'
import { answerQuestions, newAssembly, submitReview } from './assemblies.mjs'
import { asClerk } from './renewal-world.mjs'
import { ask } from './world.mjs'

export const assemblyWrites = {
  'PUT /assemblies/{id}/ballots/{voter_id}': async () => {
    const assembly = await newAssembly()
    const owner = await assembly.owner()
    async function act(p) {
      await p.tap('去投票')
      await answerQuestions(p, [['同意'], ['望溪庭'], ['罗桂兰', '吴晓荷']])
      await submitReview(p)
      await p.tap('拒绝')
    }
    const times = async () => (await owner.ballot()).receipt.version
    return { ...owner, page: 'motion/detail?id=' + assembly.id, act, counts: '回执号', times }
  },
  'PUT /motions/{id}/papers/{voter_id}/reading': async () => {
    const assembly = await newAssembly()
    const checker = await assembly.owner()
    const [binding] = (await ask('GET', '/me', undefined, checker.token)).bindings
    await asClerk('POST', `/motions/${assembly.id}/scrutineers`, { binding_id: binding.id })
    await assembly.enterPaper(assembly.free.shift(), 'agree', 'B', 'ACE')
    async function act(p) {
      await p.sees('罗桂兰，杨素琴，吴晓荷')
      for (const button of ['不一样', '下一步', '第3题', '吴晓荷', '周启山', '下一步', '交上去']) await p.tap(button)
    }
    async function times() {
      const { items } = await asClerk('GET', `/motions/${assembly.id}/readings`)
      assert.deepEqual(items[0].read.marks[2].options, ['A', 'C', 'D'])
      return items.length
    }
    return { ...checker, page: 'scrutiny/papers?id=' + assembly.id, act, counts: '不一样的1张', times }
  },
}
