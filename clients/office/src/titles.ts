/** Drops what a name says twice where a paper's name, such as 结果公示, was appended to a clerk's title. */
export const withoutRepeats = (name: string): string =>
  name
    .replace(/(结果)?(公告|公示|通知)(?=(结果|撤销)公[告示]|表决票|征询表)/, '')
    .replace(/(表决|征询|公告|公示|结果)的?(?=\1)/g, '')
