// The words about a request for a home. They are the same whatever did not match the list.
import type { Binding } from '../use/request'

export const relationWords = { owner: '房主', tenant: '租客', family: '家里人' }

/** The paper that shows each relation, beside an identity card. */
export const paperWords = { owner: '房产证', tenant: '租房合同', family: '户口本' }

export const sayReceived = (binding: Binding): string =>
  binding.relation === 'owner' ? '申请收到了，手机上没能对上。' : '申请收到了。房主在手机上确认了，就不用来。'

export const sayRequest = (binding: Binding): { head: string; button: string } =>
  binding.status === 'pending'
    ? { head: '社区正在核实您家', button: binding.in_review ? '看进度' : '看去哪里、带什么' }
    : { head: '您的申请没有通过', button: '看原因，再申请' }
