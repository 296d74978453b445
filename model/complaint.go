package model

import (
	"strings"
	"time"

	"gongdi/model/quantity"
	"gongdi/model/rule/complaint"
)

// Department is a department that handles cases (责任部门). Each row is valid for a date range; the code stays the same
// when the department is renamed.
type Department struct {
	Code         string        `gorm:"primaryKey"`
	ValidFrom    quantity.Date `gorm:"primaryKey"`
	ValidUntil   quantity.Date // the last valid day; empty while in force
	Name         string
	Clause       string // the department's duties as worded in the policy
	DutyRow      int    // number among the policy's 17 duty rows; 0 for a department that the street added
	ContactName  string // liaison (联络员); encrypted
	ContactPhone string // stored encrypted
}

// StreetDepartment is the department code of the street office. The street oversees every case (诉求), and handles those
// for which no department is responsible.
const StreetDepartment = "street"

// CommunityPrefix begins the code that is stored in place of a department code when a community handles a case (诉求). No
// real department code has a colon.
const CommunityPrefix = "community:"

// CommunityHandler returns the code that is stored in place of a department code when the community with this area code
// handles a case (诉求).
func CommunityHandler(area string) string { return CommunityPrefix + area }

// IsCommunityHandler reports whether the code of a case's handling department stands for a community.
func IsCommunityHandler(code string) bool { return strings.HasPrefix(code, CommunityPrefix) }

// Category is a case category, with its responsible department and deadlines. Each row is valid for a date range.
type Category struct {
	Code           string        `gorm:"primaryKey"`
	ValidFrom      quantity.Date `gorm:"primaryKey"`
	ValidUntil     quantity.Date
	Label          string
	DepartmentCode string
	Co             string // space-separated codes of the co-handling departments (协办)
	ClauseOf       string // the department whose duty clause justifies this assignment
	AcceptDays     int    // not used; the day counts below are in working days
	ContactDays    int
	ResolveDays    int
	ComplexDays    int
	ExtensionDays  int // the most days that an extension may add
	// Closes is the daily cut-off time for new cases, in minutes after midnight; 0 means no cut-off. A case that is filed
	// later counts as received on the next working day.
	Closes int
	// WarrantyYears is the length of the warranty, in years from the final acceptance (竣工验收) of the estate's renewal.
	// During the warranty, cases of this category normally go to the construction agent (代建). Zero means no warranty.
	WarrantyYears int
	Sort          int
}

// TableName returns "complaint_categories", to distinguish the table from other kinds of category.
func (Category) TableName() string { return "complaint_categories" }

// UnclassifiedCategory is the category code for cases that fit no other category.
const UnclassifiedCategory = "other"

// DisputeCategory is the category code for disputes between neighbours. Other residents do not see these cases.
const DisputeCategory = "dispute"

// CaseKind is the type of a case (诉求类型): complaint, request for help, inquiry or suggestion.
type CaseKind string

// The kinds of case that a resident can raise: a complaint, a request for help, an enquiry or a suggestion.
const (
	Complaining CaseKind = "complaint"    // 投诉
	HelpWanted  CaseKind = "help"         // 求助
	Consulting  CaseKind = "consultation" // 咨询
	Suggesting  CaseKind = "suggestion"   // 建议
)

// CaseChannel is the channel through which a case was reported.
type CaseChannel string

// The channels through which a resident's complaint or other case is reported.
const (
	ByMiniProgram CaseChannel = "mini_program"
	ByCall        CaseChannel = "call"
	ByWalkIn      CaseChannel = "walk_in"
	ByHotline     CaseChannel = "hotline_12345"
)

// Danger is a kind of emergency (险情), such as a gas leak. A case with a danger must be handled within DangerDue, unless
// an extension is granted.
type Danger string

// The kinds of danger to people that a case (诉求) can report.
const (
	NoDanger       Danger = ""
	GasDanger      Danger = "gas"      // 燃气泄漏
	ElectricDanger Danger = "electric" // 触电
	FallingDanger  Danger = "falling"  // 高空坠物
	TrappedInLift  Danger = "lift"     // 电梯困人
	FireDanger     Danger = "fire"     // 火情
	ShaftDanger    Danger = "shaft"    // 井口敞开: a manhole, drain or septic tank without a sound cover
	InjuryDanger   Danger = "injury"   // 有人可能受伤: any other risk of injury
)

// DangerDue is the time limit for handling an emergency case (险情).
const DangerDue = 2 * time.Hour

// Complaint is a case (诉求): the report, the responsible department, the deadlines and the status. The department's name
// and the time limit for resolving the case are copied into it, so that later changes to them do not affect it.
type Complaint struct {
	ID             string `gorm:"primaryKey"`
	Number         string // the case number, as quoted on the phone
	AreaCode       string
	EstateID       string
	Building       string // normalised building name taken from Place; empty if unknown
	Kind           CaseKind
	Channel        CaseChannel `gorm:"column:came_by"`
	ResidentID     string      // the reporter's account; empty unless reported in the mini-program
	FiledBy        string      // the member of staff who filed the case
	Words          string      // stored encrypted
	Place          string      // stored encrypted
	ContactName    string      // stored encrypted
	ContactPhone   string      // stored encrypted
	Anonymous      bool        // the reporter's name and numbers are hidden from departments
	CategoryCode   string
	CategoryBy     string // the keyword that matched the category; empty if none did or a person chose
	DepartmentCode string // the lead department (主办)
	DepartmentName string // the department's name at that time
	Clause         string
	Status         complaint.State
	Danger         Danger
	Warranty       bool // the case falls in the warranty period, so the construction agent (代建) handles it

	FiledAt       time.Time
	AcceptDueAt   time.Time
	ContactDueAt  *time.Time
	ReturnDueAt   *time.Time
	DueAt         time.Time
	FirstDueAt    time.Time  // the deadline as first calculated
	CentreDueAt   *time.Time // the 12345 hotline centre's deadline for the answer
	Provisional   bool       // the period reaches into a year whose holiday schedule is not known yet
	ResolveDays   int
	ExtensionDays int // days of extension granted
	AskedDays     int // days of extension requested
	Closes        int
	Promise       string
	DueFrom       time.Time // start of the current time limit, such as the filing or a reopening

	Extended    bool // an extension was requested in this round
	Returns     int
	Final       bool
	Reopened    int
	Round       int // starts at 0 and increases with each reopening
	AssignedAt  *time.Time
	ContactedAt *time.Time
	AnsweredAt  *time.Time
	Stars       int // 0 while not rated
	Resolved    bool
	RatedAt     *time.Time // nil until the latest answer is rated
	RatingWords string     // stored encrypted
	CallBack    CallBackResult
	MergedInto  string
	Ticket      string // the 12345 hotline's ticket number
	Alerts      int    // how many of AlertKinds have fallen due for the current deadline
	NextAt      *time.Time
	FiledMonth  string // "2026-03", in Shanghai time
	DaysTaken   int    // calendar days from the filing to the latest answer
	UpdatedAt   time.Time

	DangerAt    *time.Time // when the danger was raised; nil if at DueFrom
	DangerDueAt *time.Time // the deadline set by marking a danger or by merging cases; nil after an extension
	// MergedDueAt is the deadline of another case that was merged into this case, if that deadline was the earlier of the
	// two. Extending this case's deadline extends MergedDueAt too.
	MergedDueAt  *time.Time
	MissedDueAt  *time.Time // a deadline that had passed when its danger was lifted or the case was split off
	RobotAfter   *time.Time // when to notify the group chat robot of the danger; nil if nothing is to be sent
	RobotProblem string     // why the last attempt to notify the robot failed

	ProposedCategory string // category suggested from the text at the filing; empty if the filer chose one
	CloseCategory    string // a second category that is nearly as likely as ProposedCategory

	FiledDanger     Danger // the danger at the filing; 0.2.0 and earlier did not store it
	SuspectedDanger Danger // a danger that the text suggests, although the resident said that nobody is in danger
	LastMessageBy   string // staff or resident; empty once the case is closed
	SplitFrom       string // the case from which this one was split

	AboutCommunity bool // the case is about the community office, which then neither reads nor answers it
	DangerAsked    bool // the reporter has yet to answer the question about the danger
	// DangerLowerable is true while the resident who reported the case may still remove its danger (险情) mark by answering
	// that the danger is over. This requires that the danger was detected in the report's text, not selected on the form,
	// and does not involve gas, fire or injury.
	DangerLowerable bool
	RatedDepartment string // the department that gave the rated answer; empty means the lead department
	LateDepartment  string // the department that first answered late, stored when that answer is reopened

	LiftPlanID      string // the lift plan to which an owner objects with this case
	OutsideRecordID string // the offline record (线下登记) to which an owner objects with this case
	// SurveyID and ResponseID name the survey response that an owner denied. Only releases up to 0.8.0 filed such cases.
	SurveyID, ResponseID string

	// HasConcernTerm is true if the case has the time limit for answering an objection to a lift plan, instead of its
	// category's time limit. It is false in cases stored by releases up to 0.4.0.
	HasConcernTerm bool
	VoteClosesAt   *time.Time // closing time of the lift vote that was running when the case was filed

	Unchecked Unchecked `gorm:"embedded;embeddedPrefix:unchecked_"`

	Summary string // a clerk's summary of a report without text; encrypted
	// UntoldSince is when the case was answered or refused, if staff may still have to tell the reporter by phone or in
	// person. It becomes nil once they have done so or given up, or the case is reopened.
	UntoldSince *time.Time
	// VisitHomeID is set if staff created this case from a remark in a survey response, and is the home that made the
	// remark. If the remark was on paper and there is no phone number, staff visit that home to give the case's answer
	// (上门告知).
	VisitHomeID string

	// Secret (保密) hides the reporter, with her door, from departments and the community. A secret case is always
	// Anonymous, and a case that is AboutCommunity is always secret.
	Secret bool
	// OutwardText and OutwardPlace are what the assigning clerk wrote for departments to read instead of the report with
	// its reporter hidden. They are encrypted, and empty if the clerk changed nothing.
	OutwardText  string
	OutwardPlace string
	// DangerShowsDoor is true if the reporter's words raised the case's danger, or the street marked it. Only then does
	// the outward text of a secret case have her door.
	DangerShowsDoor bool
	ReportHeld      bool       // the report went straight into a neighbour's case, and the street has not passed it on
	HeldSince       *time.Time // since when the street has words of a secret reporter to pass on (转交)
}

// NeedsVisit reports whether staff must visit the reporter at home to pass on the case's answer. This is so if the case
// was made from a remark in a survey, has no phone number, and has no reporter who can read the answer in the
// mini-program.
func (c *Complaint) NeedsVisit() bool {
	return c.VisitHomeID != "" && c.ContactPhone == "" && c.Channel != ByMiniProgram
}

// HasRating reports whether the reporter has rated any answer to the case. A reopened case can have several answers, so
// the rated one need not be the latest.
func (c *Complaint) HasRating() bool {
	return c.RatedAt != nil || c.Stars > 0 || c.RatedDepartment != ""
}

// CallBackResult is the result of the community's or street's follow-up call to the reporter of a case (回访结果).
type CallBackResult string

// The results of a follow-up call (回访) to the resident who reported a case.
const (
	NotCalledBack    CallBackResult = ""
	CalledSettled    CallBackResult = "resolved"
	CalledUnresolved CallBackResult = "unresolved"
	CalledUnreached  CallBackResult = "unreached"
)

// Facts returns the facts about the case that the state machine needs to decide which steps are allowed.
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

// Overdue reports whether the case is still open after its deadline.
func (c *Complaint) Overdue(now time.Time) bool { return c.Status.Open() && now.After(c.DueAt) }

// ComplaintHandler is a department's assignment to a case, as the lead (主办) or as a co-handler (协办).
type ComplaintHandler struct {
	ComplaintID    string `gorm:"primaryKey"`
	DepartmentCode string `gorm:"primaryKey"`
	Round          int
	LeadPart       bool
	State          HandlerState
	At             time.Time
}

// ComplaintJoin records that a neighbour has the same problem and follows the case ("me too"), with that neighbour's
// rating of the answer.
type ComplaintJoin struct {
	ComplaintID string `gorm:"primaryKey"`
	ResidentID  string `gorm:"primaryKey"`
	At          time.Time
	Stars       int // 0 if not rated, or rated without stars
	Resolved    bool
	RatingWords string // stored encrypted
	RatedAt     *time.Time
	Origin      JoinOrigin
}

// JoinOrigin is how a resident came to follow a case. It is empty in rows of 0.2.0 and earlier.
type JoinOrigin string

// The ways in which a resident becomes a follower of somebody else's complaint case: by tapping to join it, or because
// a case that the resident reported or followed was merged into it.
const (
	JoinedByTap   JoinOrigin = "tap"
	JoinedByMerge JoinOrigin = "merge"
)

// HandlerState is the progress of one department's assignment to a case.
type HandlerState string

// The states of a department's work on a case that was assigned to it. A department that sends the case back (退单) is no
// longer assigned to it.
const (
	PartAssigned HandlerState = "assigned"
	PartTaken    HandlerState = "taken"
	PartAnswered HandlerState = "answered"
)

// ComplaintStep is one entry in a case's history: who did what and when, with their remarks.
type ComplaintStep struct {
	ID             string `gorm:"primaryKey"`
	ComplaintID    string
	Number         int // from 1
	Step           complaint.Step
	Status         complaint.State // the case's status after the step
	ActorKind      string
	ActorID        string
	ActorName      string // name of the acting office at that time; empty for a resident or an automatic step
	DepartmentCode string // the department that handles the case
	DepartmentName string
	Detail         string // the step's decision as display text
	Words          string // stored encrypted
	OpenToResident bool
	At             time.Time

	CorrectedAt *time.Time
	TypedOffice string     // the office of ActorID, if it entered the step for a department without an account
	WithdrawnAt *time.Time // when the street withdrew this answer

	Held        bool   // a secret reporter wrote Words, and the street has not passed them on (转交)
	OutwardText string // what the street wrote for others to read in place of the reporter's Words; encrypted
}

// Steps that are recorded in a case's history but are not transitions of its state machine.
const (
	StepFiled      complaint.Step = "file"
	StepCoTake     complaint.Step = "co-take"
	StepCoAnswer   complaint.Step = "co-answer"
	StepNote       complaint.Step = "note"      // 督办意见
	StepRecomputed complaint.Step = "recompute" // deadlines were recalculated after a calendar correction
	StepJoined     complaint.Step = "join"      // a neighbour's report (我也遇到) was merged into this case
	StepAbsorbed   complaint.Step = "absorb"    // another case was merged into this one

	StepMarkDanger  complaint.Step = "mark-danger"
	StepClearDanger complaint.Step = "lift-danger"
	StepNotifyGroup complaint.Step = "notify-group" // the group chat robot was notified of a danger

	StepRuleOutDanger complaint.Step = "rule-out-danger" // a clerk found no danger in a report without text

	StepMessage complaint.Step = "message" // a message between the reporting resident and the office
	StepSplit   complaint.Step = "split"

	// StepProposeAnswer records a draft answer (拟答复) in a case in which an owner objects to the record of a vote or
	// survey held offline (线下登记). The owner gets an answer only once a second member of staff has answered too.
	StepProposeAnswer complaint.Step = "propose-answer"

	StepSummarize complaint.Step = "summarize" // a clerk summarises a report without text
	StepTell      complaint.Step = "tell"      // the reporter was informed of the answer or refusal
	StepUnreached complaint.Step = "unreached" // the office has given up phoning the reporter

	StepMarkSecret complaint.Step = "mark-secret" // the street makes the case secret, or marks it as about the community
	StepPassOn     complaint.Step = "pass-on"     // the street passes a hidden reporter's words on, or edits them
	StepRecall     complaint.Step = "recall"      // the street takes a case about the community away from it
)

// Steps by which staff correct a mistake in handling a case.
const (
	StepTransfer       complaint.Step = "transfer" // transfers the case to another street
	StepUnmerge        complaint.Step = "unmerge"
	StepWithdrawAnswer complaint.Step = "withdraw-answer"
)

// ComplaintAlert is a warning to staff about a case's deadline (催办). Each kind is raised once per deadline.
type ComplaintAlert struct {
	ComplaintID    string    `gorm:"primaryKey"`
	DueAt          time.Time `gorm:"primaryKey"`
	Kind           AlertKind `gorm:"primaryKey"`
	DepartmentCode string
	AreaCode       string
	At             time.Time
}

// AlertKind is the escalation level of a deadline alert (催办) for a case.
type AlertKind string

// The kinds of alert about a case (诉求) that nears or misses its deadline, in order of escalation.
const (
	AlertDueSoon AlertKind = "due_soon" // to the department, a day before the deadline; an hour before for a danger
	AlertOverdue AlertKind = "overdue"  // the deadline has passed; to the lead department
	// AlertStreet tells the street office that a case is overdue. It is raised one working day after the deadline, or
	// one hour after it for a danger (险情) whose time limit has not been extended.
	AlertStreet AlertKind = "street"
	// AlertJoint reports an overdue case to the joint meeting (联席会议). It is raised three working days after the
	// deadline, or one day after it for a danger (险情) whose time limit has not been extended.
	AlertJoint AlertKind = "joint_meeting"
)

// AlertKinds lists the kinds of deadline alert in order of escalation.
var AlertKinds = []AlertKind{AlertDueSoon, AlertOverdue, AlertStreet, AlertJoint}

// EmergencyNumber is one of the phone numbers to call for a kind of danger.
type EmergencyNumber struct {
	Danger Danger `gorm:"primaryKey"`
	Label  string `gorm:"primaryKey"`
	Number string // empty until the street sets it
	Sort   int
}

// RefusalReasons are the lawful reasons not to accept a case (不予受理), with the keywords that identify each.
//
// Law: 信访工作条例 (2022) arts 24, 28, and other cities' regulations for the 12345 government hotline.
//
// Choice: the street uses this list until its own city, Bijie (毕节), publishes an official list. A petition (信访) has its
// own procedure and deadlines, which its Note explains; one matter never runs through both procedures.
var RefusalReasons = []struct{ Code, Label, Words, Note string }{
	{"litigation", "已进入诉讼程序", "诉讼 起诉 法院 判决", ""},
	{"arbitration", "已进入仲裁程序", "仲裁", ""},
	{"reconsideration", "已进入行政复议程序", "复议", ""},
	{"petition", "已进入信访程序", "信访", "信访事项按《信访工作条例》另行办理：15日内告知是否受理，受理后一般60日内办结，本平台不重复办理"},
	{"secret", "涉及国家秘密、商业秘密或者个人隐私", "秘密 隐私 机密", ""},
	{"out_of_scope", "不属于政府职责范围", "职责 职权 范围", ""},
	{"repeated", "同一事项正在办理或者已经终结", "重复 已办结 正在办理", ""},
}
