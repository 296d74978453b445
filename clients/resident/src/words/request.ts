// The words about a request for a home. They are the same whatever did not match the list.
import { isOnlyToAnswer, type Binding } from '../use/request'

export const relationWords = { owner: '房主', tenant: '租客', family: '家里人' }

/** The paper that shows each relation, beside an identity card. */
export const paperWords = { owner: '房产证', tenant: '租房合同', family: '户口本' }

const occasionWords: Record<string, string> = { vote: '业主投票', lift: '装电梯的事', collection: '小区筹资' }

export function sayReceived({ verify_for, relation }: Binding): string {
  if (verify_for) return `${occasionWords[verify_for]}，要先核实身份。`
  return relation === 'owner' ? '手机上没能对上，社区等您来。' : '申请收到了。房主在手机上确认了，就不用来。'
}

/** sayRequest says who waits for whom. */
export function sayRequest(binding: Binding): { head: string; line: string; button: string } {
  if (binding.status !== 'pending') return { head: '您的申请没有通过', line: '', button: '看原因，再申请' }
  if (binding.in_review) return { head: '等社区再看一遍', line: '您先不用再来。', button: '看进度' }
  if (binding.needs_name) return { head: '还差您的姓名', line: '', button: '去填姓名' }
  if (isOnlyToAnswer(binding)) return { head: '现在不用去社区', line: '', button: '想核实身份' }
  const head = binding.relation === 'owner' ? '社区等您来核实' : '等房主确认，或您到社区核实'
  const why = binding.verify_for ? sayReceived(binding) : ''
  return { head, line: `${why}请带身份证、${paperWords[binding.relation]}。`, button: '看去哪里、带什么' }
}
