package evidence

import (
	"fmt"
	"slices"
	"time"

	"gongdi/internal/slicex"
	"gongdi/model/rule/vote"
)

// Papers compares the paper ballots in the receipt log (收票登记) with those that were counted.
type Papers struct {
	Logged int64 `json:"logged"` // papers in the log, without invalidated entries
	// Counted is the number of voters whose current ballot is a paper ballot, including invalid ones.
	Counted      int64         `json:"counted"`
	TypedLate    int64         `json:"typed_after_close"`      // voters whose paper was entered after the close
	LateCounting int64         `json:"counted_of_after_close"` // current paper ballots that were entered after the close
	Log          []ReceiptLine `json:"log"`
}

// ReceiptLine is an entry of the receipt log of paper ballots (收票登记). It contains no names.
type ReceiptLine struct {
	ID         string    `json:"id"`
	ReceivedAt time.Time `json:"received_at"`
	NotedAt    time.Time `json:"noted_at"`
	Sheets     int       `json:"sheets"`
	Collectors int       `json:"collectors"`
	Struck     bool      `json:"struck"`
}

// Rule converts the log entry to a vote.ReceiptLine.
func (l ReceiptLine) Rule() vote.ReceiptLine {
	return vote.ReceiptLine{ReceivedAt: l.ReceivedAt, NotedAt: l.NotedAt, Sheets: l.Sheets, Collectors: l.Collectors,
		Struck: l.Struck}
}

func papersOf(m Motion, roll []RollLine, lines []BallotLine, log []ReceiptLine) *Papers {
	p := &Papers{Log: append([]ReceiptLine{}, log...)}
	for i := range p.Log {
		l := &p.Log[i]
		l.ReceivedAt, l.NotedAt = toMillisecond(l.ReceivedAt), toMillisecond(l.NotedAt)
		if !l.Struck {
			p.Logged += int64(l.Sheets)
		}
	}
	ballots := byVoter(lines)
	for _, voter := range roll {
		own := ballots[voter.Ref]
		_, current := replayVersions(lines, own)
		stands := current != nil && current.isPaper()
		isUndecidable := current != nil && current.Word == vote.Neither
		if stands || isUndecidable {
			p.Counted++
		}
		if stands && current.isEnteredLate(m) {
			p.LateCounting++
		}
		if slices.ContainsFunc(own, func(i int) bool {
			return lines[i].isEnteredLate(m) &&
				!takenBack(lines, own, lines[i].Version.Version)
		}) {
			p.TypedLate++
		}
	}
	return p
}

// receiptLog returns the receipt log (收票登记) included in the signed result.
func (s Sealed) receiptLog() []ReceiptLine {
	if s.Papers == nil {
		return nil
	}
	return s.Papers.Log
}

// isPaper reports whether the version is a paper ballot, and not a phone ballot or a decision about a ballot.
func (v Version) isPaper() bool {
	return v.Word == vote.Ballot && v.Confirms == 0 && !v.Entry().Phone
}

// isEnteredLate reports whether the version is a paper ballot entered after voting closed, even if an extension later
// reopened voting.
func (v Version) isEnteredLate(m Motion) bool {
	marked := v.Receipt != "" || v.Unlogged
	return v.isPaper() && (!v.CastAt.Before(m.ClosesAt) || marked && m.wasReopenedAfter(v.CastAt))
}

func takenBack(lines []BallotLine, own []int, version int) bool {
	return slices.ContainsFunc(own, func(i int) bool {
		l := &lines[i]
		return l.Word == vote.Retract && l.Standing == vote.Counted && l.Confirms == version
	})
}

// checkLatePapers verifies the paper ballots that staff entered after voting closed against the log of received papers
// (收票登记). Such a ballot may count only if a valid log entry proves that the paper arrived in time. It skips a result
// that has no log.
func (c *check) checkLatePapers() {
	if c.sealed.Format == firstFormat || c.sealed.Papers == nil {
		return
	}
	m, voters := c.sealed.Motion, byVoter(c.ballots)
	resting := map[string]map[voterSheet]bool{} // the sheets that rely on each log entry
	rolled := slicex.ToMap(c.roll, func(voter RollLine) (string, bool) { return voter.Ref, true })
	for i := range c.ballots {
		l, where := &c.ballots[i], lineName(ballotsFile, c.ballotAt[i])
		if l.isEnteredLate(m) == (l.Receipt == "" && !l.Unlogged) || l.Receipt != "" && l.Unlogged {
			c.found.addFinding("paper_not_logged", where, "%s是否在截止后录入，与收票登记的记载不符", voterOf(l))
		}
		if l.Receipt == "" || takenBack(c.ballots, voters[l.Ref], l.Version.Version) {
			continue
		}
		at := slices.IndexFunc(c.sealed.Papers.Log, func(r ReceiptLine) bool { return r.ID == l.Receipt })
		if at < 0 {
			c.found.addFinding("receipt_line_unknown", where, "%s所依据的收票登记不存在", voterOf(l))
			continue
		}
		rests := c.sealed.Papers.Log[at].Rule()
		if rests.Struck && rolled[l.Ref] && !struckFrom(c.ballots, voters[l.Ref], l.Version.Version) {
			c.found.addFinding("receipt_line_struck", where, "%s所依据的收票登记已经作废", voterOf(l))
		}
		rests.Struck = false
		if resting[l.Receipt] == nil {
			resting[l.Receipt] = map[voterSheet]bool{}
		}
		sheet := voterSheet{l.Ref, l.Sheet}
		delete(resting[l.Receipt], sheet)
		if !rests.ProvesTimely(m.ClosesAt, len(resting[l.Receipt])) {
			c.found.addFinding("receipt_line_short", where, "%s所依据的收票登记不能证明这张票在截止前收到，或者份数已经用完", voterOf(l))
		}
		resting[l.Receipt][sheet] = true
	}
}

func struckFrom(lines []BallotLine, own []int, version int) bool {
	return slices.ContainsFunc(own, func(i int) bool {
		return lines[i].Word == vote.Strike &&
			lines[i].Confirms == version
	})
}

func (p *Papers) listFigures() []figure {
	if p == nil {
		return nil
	}
	return []figure{
		{"收票登记的份数", fmt.Sprint(p.Logged)},
		{"计入的纸质票", fmt.Sprint(p.Counted)},
		{"截止后录入的纸质票", fmt.Sprint(p.TypedLate)},
		{"其中计入的", fmt.Sprint(p.LateCounting)},
	}
}

const papersExplanation = `
截止后录入的纸质票

截止后才录入的纸质票，须依据截止前收到的收票登记才计入。result.json 的 papers 列出收票登记（log：收到时间、登记时间、份数、经手人数、是否作废）以及登记份数、计入份数、截止后录入的份数和其中计入的份数。` +
	`登记须写于截止之前，或者事后由两名以上经手人登记；一条登记的票数不超过其份数。
ballots.jsonl 中这类票写有 receipt（所依据的登记），或者 unlogged（没有登记，不计入），` +
	`其摘要的格式名为 gongdi-ballot/2，在 salt 之后另有 receipt、unlogged 两个字段。` +
	`word 为 strike 的一行表示所依据的登记已作废，该票重新等待登记。
`
