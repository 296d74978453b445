package model

import (
	"strings"
	"time"

	"gongdi/model/quantity"
	"gongdi/model/rule/complaint"
)

// Department is a body that handles cases (责任部门), as it is called from one
// day to another. Its code stays when it is renamed.
type Department struct {
	Code         string        `gorm:"primaryKey"`
	ValidFrom    quantity.Date `gorm:"primaryKey"`
	ValidUntil   quantity.Date // the last day; none while it holds
	Name         string
	Clause       string // its duties as the policy words them
	DutyRow      int    // of the policy's 17; 0 for one that the street added
	ContactName  string // 联络员; sealed
	ContactPhone string // sealed
}

// StreetDepartment is who owns every case, and gets what nobody else does.
const StreetDepartment = "street"

// CommunityPrefix begins the code of a community that handles a case. No department's code has a colon.
const CommunityPrefix = "community:"

// CommunityHandler returns the code under which the community of an area handles cases.
func CommunityHandler(area string) string { return CommunityPrefix + area }

// IsCommunityHandler reports whether a handler's code is that of a community.
func IsCommunityHandler(code string) bool { return strings.HasPrefix(code, CommunityPrefix) }

// Category is what a case is about, and whose it then is, from one day to
// another.
type Category struct {
	Code           string        `gorm:"primaryKey"`
	ValidFrom      quantity.Date `gorm:"primaryKey"`
	ValidUntil     quantity.Date
	Label          string
	DepartmentCode string
	Co             string // codes of co-handling departments, a blank between
	ClauseOf       string // the department whose clause says so
	AcceptDays     int    // all in working days
	ContactDays    int
	ResolveDays    int
	ComplexDays    int
	ExtensionDays  int // the most that an extension may add
	Closes         int // minutes after midnight from which the next working day counts; 0 for never
	WarrantyYears  int // after the estate's acceptance the builder handles it; 0 for none
	Sort           int
}

// TableName tells them from other categories.
func (Category) TableName() string { return "complaint_categories" }

// UnclassifiedCategory is what nothing else fits.
const UnclassifiedCategory = "other"

// DisputeCategory is a quarrel between neighbours, which nobody else sees.
const DisputeCategory = "dispute"

// CaseKind is what somebody wants with a case (诉求类型).
type CaseKind string

// The kinds.
const (
	Complaining CaseKind = "complaint"    // 投诉
	HelpWanted  CaseKind = "help"         // 求助
	Consulting  CaseKind = "consultation" // 咨询
	Suggesting  CaseKind = "suggestion"   // 建议
)

// CaseChannel is how a case came.
type CaseChannel string

// The channels.
const (
	ByMiniProgram CaseChannel = "mini_program"
	ByCall        CaseChannel = "call"
	ByWalkIn      CaseChannel = "walk_in"
	ByHotline     CaseChannel = "hotline_12345"
)

// Danger is what calls for help at once; a case of it is due in two hours.
type Danger string

// The dangers.
const (
	NoDanger       Danger = ""
	GasDanger      Danger = "gas"      // 燃气泄漏
	ElectricDanger Danger = "electric" // 触电
	FallingDanger  Danger = "falling"  // 高空坠物
	LiftDanger     Danger = "lift"     // 电梯困人
	FireDanger     Danger = "fire"     // 火情
	InjuryDanger   Danger = "injury"   // 有人可能受伤, of no kind above
)

// DangerDue is within how long a case of danger is to be dealt with.
const DangerDue = 2 * time.Hour

// Complaint is a case (诉求): what somebody reported, whose it is and by when,
// and how far it has come. What it was promised is copied into it, so that a
// department's new name or a changed term never touches it.
type Complaint struct {
	ID             string `gorm:"primaryKey"`
	Number         string // said on the phone
	AreaCode       string
	EstateID       string
	Building       string // normalised, from the place; empty when unknown
	Kind           CaseKind
	Channel        CaseChannel `gorm:"column:came_by"`
	ResidentID     string      // empty when staff filed it
	FiledBy        string      // the member of staff
	Words          string      // sealed
	Place          string      // sealed
	ContactName    string      // sealed
	ContactPhone   string      // sealed
	Anonymous      bool        // to departments
	CategoryCode   string
	CategoryBy     string // the word it was found by; empty when somebody chose it
	DepartmentCode string // the lead
	DepartmentName string // as it was called then
	Clause         string
	Status         complaint.State
	Danger         Danger
	Warranty       bool // within it, so that the builder handles

	FiledAt       time.Time
	AcceptDueAt   time.Time
	ContactDueAt  *time.Time
	ReturnDueAt   *time.Time
	DueAt         time.Time
	FirstDueAt    time.Time  // as first computed
	CentreDueAt   *time.Time // until when the 12345 centre wants the answer
	Provisional   bool       // a day of the period lies in a year without a notice
	ResolveDays   int
	ExtensionDays int // that were granted
	AskedDays     int // that are asked for
	Closes        int
	Promise       string
	DueFrom       time.Time // from which the period runs: the filing, or the reopening

	Extended    bool // an extension was asked for in this round
	Returns     int
	Final       bool
	Reopened    int
	Round       int // 0, and one more with each reopening
	AssignedAt  *time.Time
	ContactedAt *time.Time
	AnsweredAt  *time.Time
	Stars       int // 0 while not rated
	Resolved    bool
	RatedAt     *time.Time // nil until the latest answer is rated
	RatingWords string     // sealed
	CallBack    CallBackResult
	MergedInto  string
	Ticket      string // of the 12345 centre
	Alerts      int    // how many were raised for this deadline
	NextAt      *time.Time
	FiledMonth  string // "2026-03", in the office's zone
	DaysTaken   int    // natural days from the filing to the latest answer
	UpdatedAt   time.Time

	DangerAt     *time.Time // when the danger was raised; nil if at DueFrom
	DangerDueAt  *time.Time // the deadline that marking or merging gave it, until an extension is granted
	MergedDueAt  *time.Time // the earlier deadline of a case that was merged into this one
	RobotAfter   *time.Time // when the group robot is told of the danger; nil once accepted or sent
	RobotProblem string     // why the last attempt failed

	ProposedCategory string // by the text, at the filing; empty if the filer chose one
	CloseCategory    string // nearly as likely as the proposed one

	FiledDanger     Danger // the danger at the filing; 0.2.0 and earlier did not store it
	SuspectedDanger Danger // the words suggest it, and the resident said that nobody is in danger
	LastMessageBy   string // staff or resident; empty once the case is closed
	SplitFrom       string // the case of which this was a second matter

	AboutCommunity  bool   // the resident says so; the community then does not answer
	DangerAsked     bool   // the reporter has yet to answer the question about the danger
	DangerLowerable bool   // only the reporter's words raised the danger, and nobody has accepted or confirmed it
	RatedDepartment string // who gave the rated answer; if empty, the lead

	LiftPlanID      string // the lift plan to which an owner objects with this case
	OutsideRecordID string // the outside record to which an owner objects with this case
	SurveyID        string // the survey in which an owner denies what staff entered
	ResponseID      string // that entry

	HasConcernTerm bool       // it is due as a concern about a lift, whatever its category; not so up to 0.4.0
	VoteClosesAt   *time.Time // of the vote on that lift which ran at the filing

	Unchecked Unchecked `gorm:"embedded;embeddedPrefix:unchecked_"`

	Summary     string     // a clerk's line for a report without words; sealed
	UntoldSince *time.Time // when it was answered or refused, until a clerk has rung the reporter
	VisitHomeID string     // of a paper's remark: where the answer is passed on if there is no number (上门告知)
}

// NeedsVisit reports whether the reporter can learn of the answer only at her door.
func (c *Complaint) NeedsVisit() bool { return c.VisitHomeID != "" && c.ContactPhone == "" }

// HasRating reports whether the reporter has rated an answer, perhaps an earlier one.
func (c *Complaint) HasRating() bool {
	return c.RatedAt != nil || c.Stars > 0 || c.RatedDepartment != ""
}

// CallBackResult is what the community heard when it called back (回访结果).
type CallBackResult string

// The results of a call-back.
const (
	NotCalledBack CallBackResult = ""
	CalledSettled CallBackResult = "resolved"
	CalledNot     CallBackResult = "unresolved"
	CalledNobody  CallBackResult = "unreached"
)

// Facts are what the table of steps asks of a case.
func (c *Complaint) Facts() complaint.Facts {
	f := complaint.Facts{State: c.Status, Final: c.Final, Extended: c.Extended, Rated: c.RatedAt != nil,
		Reopened: c.Reopened, IsOnlyAnswered: c.OutsideRecordID != ""}
	if c.ReturnDueAt != nil {
		f.ReturnDue = *c.ReturnDueAt
	}
	if c.AnsweredAt != nil {
		f.AnsweredAt = *c.AnsweredAt
	}
	return f
}

// Overdue reports whether an answer is owed and late.
func (c *Complaint) Overdue(now time.Time) bool { return c.Status.Open() && now.After(c.DueAt) }

// ComplaintHandler is a department's part in a case: of the lead (主办), or of
// one that helps (协办).
type ComplaintHandler struct {
	ComplaintID    string `gorm:"primaryKey"`
	DepartmentCode string `gorm:"primaryKey"`
	Round          int
	LeadPart       bool
	State          HandlerState
	At             time.Time
}

// ComplaintJoin is a neighbour who has met the same («me too»), with what they
// say of the answer.
type ComplaintJoin struct {
	ComplaintID string `gorm:"primaryKey"`
	ResidentID  string `gorm:"primaryKey"`
	At          time.Time
	Stars       int // 0 while not rated, or left out
	Resolved    bool
	RatingWords string // sealed
	RatedAt     *time.Time
	Origin      JoinOrigin
}

// JoinOrigin is how a resident came to follow a case. It is empty in rows of 0.2.0 and earlier.
type JoinOrigin string

// The origins of a join.
const (
	JoinedByTap   JoinOrigin = "tap"
	JoinedByMerge JoinOrigin = "merge"
)

// HandlerState is how far a department's part has come.
type HandlerState string

// The states of a part. What a department returned is its own no longer.
const (
	PartAssigned HandlerState = "assigned"
	PartTaken    HandlerState = "taken"
	PartAnswered HandlerState = "answered"
)

// ComplaintStep is one step of a case: who, when, what was said.
type ComplaintStep struct {
	ID             string `gorm:"primaryKey"`
	ComplaintID    string
	Number         int // from 1
	Step           complaint.Step
	Status         complaint.State // after it
	ActorKind      string
	ActorID        string
	ActorName      string // the office that acted, as it was called then; empty for a resident and the clock
	DepartmentCode string // who handles the case
	DepartmentName string
	Detail         string // what the step decided, in words
	Words          string // sealed
	OpenToResident bool
	At             time.Time

	CorrectedAt *time.Time
	TypedOffice string     // the office of ActorID, if it typed the step for a department without an account
	WithdrawnAt *time.Time // of an answer that the street took back
}

// Steps beside those of the table, which move nothing.
const (
	StepFiled      complaint.Step = "file"
	StepCoTake     complaint.Step = "co-take"
	StepCoAnswer   complaint.Step = "co-answer"
	StepNote       complaint.Step = "note"      // 督办意见
	StepRecomputed complaint.Step = "recompute" // a calendar was corrected
	StepJoined     complaint.Step = "join"
	StepAbsorbed   complaint.Step = "absorb" // another case was merged into it

	StepMarkDanger  complaint.Step = "mark-danger"
	StepLiftDanger  complaint.Step = "lift-danger"
	StepNotifyGroup complaint.Step = "notify-group" // the group robot was told of a danger

	StepRuleOutDanger complaint.Step = "rule-out-danger" // a report without words shows no danger

	StepMessage complaint.Step = "message" // between the reporting resident and the office
	StepSplit   complaint.Step = "split"

	StepProposeAnswer complaint.Step = "propose-answer" // the first of two answers to an objection

	StepSummarize complaint.Step = "summarize" // a clerk writes a line for a report without words
	StepTell      complaint.Step = "tell"      // the reporter was told of the answer or refusal
	StepUnreached complaint.Step = "unreached" // the office has given up ringing the reporter
)

// Steps by which the street puts a mistake right. They return a case to an earlier state.
const (
	StepTransfer       complaint.Step = "transfer" // to another street
	StepUnmerge        complaint.Step = "unmerge"
	StepWithdrawAnswer complaint.Step = "withdraw-answer"
)

// ComplaintAlert is what the office is reminded of, once for each deadline.
type ComplaintAlert struct {
	ComplaintID    string    `gorm:"primaryKey"`
	DueAt          time.Time `gorm:"primaryKey"`
	Kind           AlertKind `gorm:"primaryKey"`
	DepartmentCode string
	AreaCode       string
	At             time.Time
}

// AlertKind is how far a late case has gone up.
type AlertKind string

// The alerts in their order.
const (
	AlertDueSoon AlertKind = "due_soon"      // a day before, to the department
	AlertOverdue AlertKind = "overdue"       // to the department's contact
	AlertStreet  AlertKind = "street"        // a working day later
	AlertJoint   AlertKind = "joint_meeting" // three working days later: 联席会议
)

// AlertKinds lists the alerts in their order.
var AlertKinds = []AlertKind{AlertDueSoon, AlertOverdue, AlertStreet, AlertJoint}

// EmergencyNumber is whom to call in a danger.
type EmergencyNumber struct {
	Danger Danger `gorm:"primaryKey"`
	Label  string `gorm:"primaryKey"`
	Number string // empty until the street sets it
	Sort   int
}

// RefusalReasons are the lawful reasons not to accept a case (不予受理), with
// the words by which they are known.
//
// Law: 信访工作条例 (2022) arts 24, 28 and the 12345 regulations of other cities;
// Choice: the street's list, until Bijie has one. A petition (信访) has a track
// and terms of its own, of which its Note tells; no two run on one matter.
var RefusalReasons = []struct{ Code, Label, Words, Note string }{
	{"litigation", "已进入诉讼程序", "诉讼 起诉 法院 判决", ""},
	{"arbitration", "已进入仲裁程序", "仲裁", ""},
	{"reconsideration", "已进入行政复议程序", "复议", ""},
	{"petition", "已进入信访程序", "信访", "信访事项按《信访工作条例》另行办理：15日内告知是否受理，受理后一般60日内办结，本平台不重复办理"},
	{"secret", "涉及国家秘密、商业秘密或者个人隐私", "秘密 隐私 机密", ""},
	{"out_of_scope", "不属于政府职责范围", "职责 职权 范围", ""},
	{"repeated", "同一事项正在办理或者已经终结", "重复 已办结 正在办理", ""},
}
