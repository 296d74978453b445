import { count } from '../words'

/** Warns, before something that needs a verified home is published, of the homes that only a clerk can verify. */
export const describeUnverifiable = (homes: number): string =>
  `${count(homes)} 户凭名册核实不了（没有可用的手机号或证件号）：须先由社区登记房主的手机号或者核实身份，才能用手机参加，否则只能填纸质的`
