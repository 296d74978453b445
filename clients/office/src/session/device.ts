const SYSTEMS: [RegExp, string][] = [[/Windows/, 'Windows 电脑'], [/Android/, '安卓手机'], [/iPhone|iPad/, '苹果手机'], [/Mac OS/, '苹果电脑'], [/Linux/, 'Linux 电脑']]
const BROWSERS: [RegExp, string][] = [[/MicroMessenger/, '微信'], [/Edg\//, 'Edge'], [/Firefox/, 'Firefox'], [/Chrome/, 'Chrome'], [/Safari/, 'Safari']]

/** What a browser says of itself, as a person would say it: Windows 电脑，Chrome. */
export function deviceWords(agent: string): string {
  const find = (list: [RegExp, string][]) => list.find(([sign]) => sign.test(agent))?.[1]
  return [find(SYSTEMS), find(BROWSERS)].filter(Boolean).join('，') || agent.slice(0, 40) || '未知设备'
}
