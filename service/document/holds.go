package document

import (
	"fmt"
	"time"
)

// HoldCause is the reason why sealing a vote's result was put on hold (暂缓封存).
type HoldCause string

// The reasons for delaying the sealing of a vote's result (暂缓封存) that are printed in the result: a restore from backup,
// a service outage, or a failed integrity check.
const (
	Restored       HoldCause = "restored"
	Outage         HoldCause = "outage"
	EvidenceBroken HoldCause = "evidence_broken"
)

// A Hold is an incident, such as a server outage, that kept a vote's result from becoming final (暂缓封存) until the street
// office decided how to proceed.
type Hold struct {
	Cause       HoldCause
	From, Until time.Time
	Decisions   []Decision
}

// A Decision is a recorded action with its time and reason, as printed in a vote's result. It is a ruling by the street
// office on an incident that blocked sealing the result (暂缓封存), the voiding of a ballot, or the withdrawal of a
// candidate or option.
type Decision struct {
	At               time.Time
	What, Reason, By string
}

func (d Decision) toFact() fact {
	text := fmt.Sprintf("%s决定%s。理由：%s", instantText(d.At), d.What, d.Reason)
	if d.By != "" {
		text += "（经办人：" + d.By + "）"
	}
	return fact{"街道处理", text}
}

func (h Hold) causeText() string {
	from, until := instantText(h.From), instantText(h.Until)
	switch h.Cause {
	case Restored:
		return fmt.Sprintf("系统于%s从%s的备份恢复，其间提交的表决票可能缺失，业主可凭回执核对。本事项如有更早签署的结果，以更早签署的为准。", until, from)
	case Outage:
		return fmt.Sprintf("%s至%s服务中断，部分业主可能未能投票。", from, until)
	case EvidenceBroken:
	}
	return from + "发现有记录未通过校验，可能在数据库中被直接改动过。"
}

// incidentFacts returns the incidents that affected the vote and the decisions taken on them, one per row.
func (r *Result) incidentFacts() (facts []fact) {
	for _, h := range r.Holds {
		facts = append(facts, fact{"暂缓封存", r.adaptToPoll(h.causeText())})
		for _, d := range h.Decisions {
			facts = append(facts, d.toFact())
		}
	}
	for _, d := range r.Voidings {
		facts = append(facts, d.toFact())
	}
	if f := r.VoidedMissing; f != nil {
		facts = append(facts, fact{"作废的票", fmt.Sprintf("作废后没有重新投票的有%d户，不计入参与。", f.Heads)})
	}
	if n := r.AuthenticatedAtUpgrade; n > 0 {
		facts = append(facts, fact{"系统升级",
			fmt.Sprintf("有%d条投票记录提交于系统升级之前，升级时才加上校验码；此前如有改动，只能凭回执发现。", n)})
	}
	facts = append(facts, r.listWaitFacts()...)
	return append(facts, r.listDoubts()...)
}

func (a *announcement) drawIncidents() {
	if facts := a.r.incidentFacts(); len(facts) > 0 {
		a.drawHeading("特别说明")
		a.drawFacts(facts...)
	}
}
