package evidence

import "slices"

// severalSheetsFeature is a feature name for the "requires" list of a signed result. It says that some ballot version
// has Version.Sheet, which earlier verifiers would replay as a correction.
const severalSheetsFeature = "several_sheets"

// requireSeveralSheets adds severalSheetsFeature to the result's requirements if one of the ballot versions needs it.
func (s *Sealed) requireSeveralSheets(lines []BallotLine) {
	if slices.ContainsFunc(lines, func(l BallotLine) bool { return l.Sheet != 0 }) {
		s.Requires = append(s.Requires, severalSheetsFeature)
	}
}

// voterSheet identifies one sheet of one voter.
type voterSheet struct {
	ref   string
	sheet int
}

const severalSheetsExplanation = `
一户交来几张票

ballots.jsonl 中写有 sheet 的一行属于该表决人的又一张票（从 2 起编号），没有 sheet 的纸质票是第一张；编号相同的几行是同一张票及其更正。` +
	`其摘要在最后另有 sheet 一个字段。result.json 的 requires 因此列有 several_sheets。
无效票不取代有效票。有效票中业主签的优先，其次是代理人，再次是承租人、家人；同一顺位的几张意见不同的，不按录入的日期取舍：` +
	`word 为 choose 的一行确定以 confirms 所指的一张为准（relation 为 owner 的由业主确定，否则由另一名工作人员对照原件确认），` +
	`word 为 neither 的一行表示分不出先后，按无效票计。
`
