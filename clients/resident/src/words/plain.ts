// Headlines on a narrow screen.

const space = '\u200b' // of no width: here a line may end
const starts = /按这个方案|的(?:房主|租客|家里人)吗|加?装电梯|\d+栋|\d[\d,.]+|改造方案|已计入|老旧小区改造|改造意愿|业主大会|业主委员会|物业公司|议事规则|是否满意|本小区|本单元|本楼/g

/** phrases lets a headline end its lines between phrases, not inside a word or a number. Its element is `phrased`. */
export const phrases = (headline: string): string => headline.replace(starts, (words) => space + words)

/** shortTitle is 临江花园改造方案 of 关于临江花园改造方案的表决. */
export const shortTitle = (title: string): string => title.replace(/^关于(.+)的表决$/, '$1')

/** splitClauses cuts a text at its spaces and after its commas. A clause is shown with the class `whole`. */
export const splitClauses = (text = ''): string[] => text.match(/\s+|[^\s，、]+[，、]?|[，、]/g) ?? []
