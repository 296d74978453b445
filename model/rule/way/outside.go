package way

import (
	"slices"
)

// OutsideMark is the label shown wherever the result of an offline record (线下登记) appears.
const OutsideMark = "线下登记，未经本系统计票"

// RecordKind is the subject of a record of a vote, survey or publicity period held offline (线下登记).
type RecordKind string

// The kinds of offline record.
const (
	WillingnessRecord  RecordKind = "willingness"
	SchemeRecord       RecordKind = "scheme"
	LiftRecord         RecordKind = "lift"
	ManagerRecord      RecordKind = "manager"
	PublicityRecord    RecordKind = "publicity"
	SatisfactionRecord RecordKind = "satisfaction"
)

// RecordNames maps each kind of offline record to its Chinese label.
var RecordNames = map[RecordKind]string{WillingnessRecord: "改造意愿征询", SchemeRecord: "改造方案表决",
	LiftRecord: "加装电梯表决", ManagerRecord: "选聘物业表决", PublicityRecord: "方案公示", SatisfactionRecord: "满意度调查"}

// IsOwnersVote reports whether this kind of offline record is an owners' vote, counted by voters and by area.
func (k RecordKind) IsOwnersVote() bool {
	return k == SchemeRecord || k == LiftRecord || k == ManagerRecord
}

// Codes of the next steps for offline records (线下登记): confirming one, and answering an objection to one. The task list
// (今日待办) already shows both as tasks of their own.
const (
	CheckRecord  = "check_record"
	AnswerRecord = "answer_record"
)

// OpenRecords lists the offline records (线下登记) of an estate or a lift that await confirmation or an answer to an
// objection.
type OpenRecords struct {
	Unconfirmed []RecordKind
	ObjectionID string // a case in which an owner objects to a record; empty for none
}

// AnswerObjection returns the step of answering an objection to an offline record, or nil if there is no objection.
func (o OpenRecords) AnswerObjection() *Step {
	if o.ObjectionID == "" {
		return nil
	}
	return &Step{Code: AnswerRecord, Title: "答复对线下登记的异议", Detail: "答复以前，不能依据这项登记继续办理。", Role: Street,
		TargetID: o.ObjectionID, Button: "去答复", Link: "/complaints/" + o.ObjectionID}
}

// Offer returns the next step with a note that an offline record (线下登记) of the given kind can replace it; an empty kind
// leaves the step unchanged. If an objection to a record is open, or a record of that kind awaits a second person's
// check, it returns the step for that instead. checkLink is the page where records are confirmed.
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
