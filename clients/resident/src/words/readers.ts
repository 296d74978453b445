// Who reads what of a report. The server holds each sentence: see service/complaints/audience.go.

interface Wishes {
  secret: boolean
  aboutCommunity: boolean
  callable: boolean
}

function sayWhoKnows({ secret, aboutCommunity, callable }: Wishes): string {
  if (aboutCommunity) return '只有街道看原话，社区看不到。部门看不到您的姓名、电话、门牌，有危险时才给门牌。'
  if (secret) return '只有街道看原话。社区和部门看不到您的姓名、电话、门牌，有危险时才给门牌。'
  if (callable) return '街道、社区和部门都看得到原话和电话。有危险时，街道还看得到您家门牌。'
  return '街道和社区看原话。部门看不到您的姓名、电话。有危险时，街道看得到您家门牌。'
}

/** sayWhoReads is the line that a reporter reads before she sends. */
export const sayWhoReads = (wishes: Wishes): string => sayWhoKnows(wishes) + '照片和录音原样转交。'

/** sayWhoCalls names the offices that get her number if she allows calls. */
export const sayWhoCalls = ({ secret, aboutCommunity }: Wishes): string =>
  secret || aboutCommunity ? '只有街道' : '办事的人'
