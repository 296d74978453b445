package way

import (
	"slices"
)

// OutsideMark stands wherever an outside record shows.
const OutsideMark = "线下登记，未经本系统计票"

// RecordKind is what an outside record (线下登记) is about.
type RecordKind string

// The kinds.
const (
	WillingnessRecord  RecordKind = "willingness"
	SchemeRecord       RecordKind = "scheme"
	LiftRecord         RecordKind = "lift"
	ManagerRecord      RecordKind = "manager"
	PublicityRecord    RecordKind = "publicity"
	SatisfactionRecord RecordKind = "satisfaction"
)

// RecordNames are the kinds in the office's words.
var RecordNames = map[RecordKind]string{WillingnessRecord: "改造意愿征询", SchemeRecord: "改造方案表决",
	LiftRecord: "加装电梯表决", ManagerRecord: "选聘物业表决", PublicityRecord: "方案公示", SatisfactionRecord: "满意度调查"}

// IsOwnersVote reports whether the kind is counted by heads and by area.
func (k RecordKind) IsOwnersVote() bool {
	return k == SchemeRecord || k == LiftRecord || k == ManagerRecord
}

// The codes of the steps that outside records have. 今日待办 lists both under other jobs.
const (
	CheckRecord  = "check_record"
	AnswerRecord = "answer_record"
)

// OpenRecords are the outside records of an estate or a lift that need somebody.
type OpenRecords struct {
	Unconfirmed []RecordKind
	ObjectionID string // a case in which an owner objects to one; empty for none
}

// AnswerObjection returns the step for an objection; nil for none.
func (o OpenRecords) AnswerObjection() *Step {
	if o.ObjectionID == "" {
		return nil
	}
	return &Step{Code: AnswerRecord, Title: "答复对线下登记的异议", Detail: "答复以前，不能依据这项登记继续办理。", Role: Street,
		TargetID: o.ObjectionID, Button: "去答复", Link: "/complaints/" + o.ObjectionID}
}

// Offer lets a record of a kind stand in for a step; an empty kind leaves the step as it is. Where a record only
// waits for an answer or for its second person, that is the step. checkLink is where records are confirmed.
func (o OpenRecords) Offer(step *Step, kind RecordKind, checkLink string) *Step {
	switch {
	case kind == "":
		return step
	case o.ObjectionID != "":
		return o.AnswerObjection()
	case slices.Contains(o.Unconfirmed, kind):
		return &Step{Code: CheckRecord, Title: "复核线下登记：" + RecordNames[kind], Role: Community,
			Detail: "须由登记人以外的同事对照扫描件复核，两人中须有一名来自街道。", Button: "查看登记", Link: checkLink}
	}
	step.Outside = kind
	return step
}
