package model

import (
	"slices"
	"strings"
	"time"

	"gongdi/model/quantity"
)

// Notice is an announcement from the committee or the street to an audience (公告、公示).
type Notice struct {
	ID            string `gorm:"primaryKey"`
	AreaCode      string
	Kind          NoticeKind
	Subject       string // subject of a publicity period, which sets its minimum number of days
	Title         string
	Reference     string // 文号, such as 鼓街办发〔2026〕12号; may be empty
	Issuer        string // the office in whose name it was published; empty for a draft
	Body          string // as typed: plain text with headings and pipe tables
	HTML          string `gorm:"column:html"` // Body rendered as sanitised HTML
	AudienceType  AudienceType
	AudienceID    string
	AudienceLabel string
	Buildings     string // space-separated IDs of the estate's buildings that the notice is for; empty for all
	// HearsID widens who may read the notice. It is the ID of a building or estate that contains the homes addressed, or
	// empty. The other homes of that building or estate may open the notice too.
	HearsID         string
	PictureID       string // the file shown as the main picture; empty for none
	Files           FileList
	AboutType       string
	AboutID         string
	AboutVersion    int
	HappensFrom     *time.Time // start of the works, outage or meeting
	HappensUntil    *time.Time
	Pinned          bool
	Urgent          bool
	Stage           NoticeStage
	Version         int
	PublicityDays   int
	BeginsOn        quantity.Date
	EndsOn          quantity.Date // the last day of a publicity period
	EndsProvisional bool
	PublishedAt     *time.Time
	WithdrawnAt     *time.Time
	WithdrawnReason string
	CreatedBy       string
	ReviewedBy      string
	PublishedBy     string
	CreatedAt       time.Time
	UpdatedAt       time.Time

	ListedPhones PhoneList // the mobile numbers in its texts that the register had when they were written
	AgreedPhones PhoneList // the mobile numbers in its text whose holders agree that residents read them
}

// NoticeKind is the type of a notice.
type NoticeKind string

// The kinds of notice. Residents can object only to a notice of kind Publicity (公示).
const (
	Announcement NoticeKind = "announcement" // 公告
	Publicity    NoticeKind = "publicity"    // 公示
	PolicyNotice NoticeKind = "policy"       // 政策解读
	WorksNotice  NoticeKind = "works"        // 施工通知
	OutageNotice NoticeKind = "outage"       // 停水停电通知
	CallToMeet   NoticeKind = "meeting"      // 动员会通知
)

// NoticeKinds maps each notice kind's code, and its Chinese label, to the kind.
var NoticeKinds = map[string]NoticeKind{
	"announcement": Announcement, "publicity": Publicity, "policy": PolicyNotice, "works": WorksNotice,
	"outage": OutageNotice, "meeting": CallToMeet,
	"公告": Announcement, "公示": Publicity, "政策解读": PolicyNotice, "施工通知": WorksNotice, "停水停电通知": OutageNotice,
	"动员会通知": CallToMeet,
}

// AudienceType is the level that a notice addresses, from a street down to a stairwell.
type AudienceType string

// The levels at which a notice can be addressed to residents, from a whole street down to one stairwell (单元).
const (
	ToStreet    AudienceType = "street"
	ToCommunity AudienceType = "community"
	ToEstate    AudienceType = "estate"
	ToBuilding  AudienceType = "building"
	ToUnit      AudienceType = "unit"
)

// NoticeStage is the stored state of a notice. Its NoticeStatus also depends on the time.
type NoticeStage string

// The stages of a notice.
const (
	NoticeDraft     NoticeStage = "draft"
	NoticePublished NoticeStage = "published"
	NoticeWithdrawn NoticeStage = "withdrawn"
)

// NoticeStatus is the status of a notice at a given time.
type NoticeStatus string

// The statuses of a notice.
const (
	NoticeIsDraft     NoticeStatus = "draft"
	NoticeIsScheduled NoticeStatus = "scheduled"
	NoticeIsPublished NoticeStatus = "published"
	NoticeHasEnded    NoticeStatus = "ended" // the publicity period is over
	NoticeIsWithdrawn NoticeStatus = "withdrawn"
)

// StatusAt returns the notice's status at the given time. A publicity period runs until the end of its last day.
func (n *Notice) StatusAt(now time.Time) NoticeStatus {
	switch {
	case n.Stage == NoticeDraft:
		return NoticeIsDraft
	case n.Stage == NoticeWithdrawn:
		return NoticeIsWithdrawn
	case n.PublishedAt != nil && now.Before(*n.PublishedAt):
		return NoticeIsScheduled
	case n.EndsOn != "" && quantity.DateOf(now) > n.EndsOn:
		return NoticeHasEnded
	}
	return NoticeIsPublished
}

// IsResult reports whether the notice is the publicity (公示) of a vote's result.
func (n *Notice) IsResult() bool {
	return n.Kind == Publicity && n.Subject == "result" && n.AboutType == "motion"
}

// ListBuildings returns the buildings that a notice to an estate is limited to.
func (n *Notice) ListBuildings() []string { return strings.Fields(n.Buildings) }

// HappeningEnd returns when the announced works, outage or meeting ends. It returns nil if the start or the end is
// missing, or if the end is not in a later minute than the start.
func (n *Notice) HappeningEnd() *time.Time {
	if n.HappensFrom == nil || n.HappensUntil == nil {
		return nil
	}
	if !n.HappensUntil.Truncate(time.Minute).After(*n.HappensFrom) {
		return nil
	}
	return n.HappensUntil
}

// FileList is an ordered, space-separated list of file IDs.
type FileList string

// NewFileList joins file IDs into a FileList.
func NewFileList(ids ...string) FileList { return FileList(strings.Join(ids, " ")) }

// IDs returns the file IDs in the list.
func (l FileList) IDs() []string { return append([]string{}, strings.Fields(string(l))...) }

// PhoneList is a sorted, space-separated set of phone numbers.
type PhoneList string

// NewPhoneList joins phone numbers into a PhoneList.
func NewPhoneList(numbers []string) PhoneList {
	return PhoneList(strings.Join(slices.Compact(slices.Sorted(slices.Values(numbers))), " "))
}

// Numbers returns the phone numbers in the list.
func (l PhoneList) Numbers() []string { return strings.Fields(string(l)) }

// Posting records that a printed notice was posted on site (张贴), with photos as proof.
type Posting struct {
	ID       string `gorm:"primaryKey"`
	NoticeID string
	Version  int
	Place    string
	PostedOn quantity.Date
	StaffID  string
	At       time.Time
}

// TableName returns the table name for GORM.
func (Posting) TableName() string { return "notice_postings" }

// NoticeRevision is a substantive edit of a notice that awaits review by a second person.
type NoticeRevision struct {
	NoticeID   string `gorm:"primaryKey"`
	Title      string
	Reference  string
	Body       string
	Files      FileList
	Reason     string
	ProposedBy string
	At         time.Time

	HappensFrom, HappensUntil *time.Time // if HappensFrom is nil, the notice's times stay unchanged

	AgreedPhones PhoneList
}

// NoticeVersion is one published version of a notice.
type NoticeVersion struct {
	NoticeID    string `gorm:"primaryKey"`
	Version     int    `gorm:"primaryKey"`
	Title       string
	Reference   string
	Body        string
	HTML        string `gorm:"column:html"`
	Files       FileList
	Reason      string
	BeginsOn    quantity.Date
	EndsOn      quantity.Date
	PublishedBy string
	PublishedAt time.Time

	HappensFrom, HappensUntil *time.Time
}

// Objection is a written objection (书面异议) of an owner or an affected neighbour to a publicity notice.
type Objection struct {
	ID         string `gorm:"primaryKey"`
	NoticeID   string
	Version    int
	ResidentID string // empty for an objection on paper
	PropertyID string
	Name       string // author of an objection on paper; encrypted
	Phone      string // that author's telephone number; encrypted
	Words      string // stored encrypted
	Status     ObjectionStatus
	At         time.Time     // when the objection was received; for one on paper, only the day is reliable
	DueOn      quantity.Date // the last working day for answering the objection

	DueDays        int  // time limit in working days from receipt
	DueProvisional bool // DueOn is in a year whose holiday schedule is not known yet
}

// IsOnPaper reports whether staff entered the objection from paper.
func (o *Objection) IsOnPaper() bool { return o.ResidentID == "" }

// ObjectionStatus is the status of an objection to a publicity notice.
type ObjectionStatus string

// The states of an objection (异议) to a notice that was posted for public comment (公示).
const (
	ObjectionSubmitted   ObjectionStatus = "submitted"
	ObjectionAccepted    ObjectionStatus = "accepted"
	ObjectionNegotiating ObjectionStatus = "negotiating"
	ObjectionMediating   ObjectionStatus = "mediating"
	ObjectionSettled     ObjectionStatus = "settled"
	ObjectionWithdrawn   ObjectionStatus = "withdrawn"
	ObjectionUnsettled   ObjectionStatus = "unsettled"
)

// Over reports whether the objection is closed: settled, withdrawn or unsettled.
func (s ObjectionStatus) Over() bool {
	return s == ObjectionSettled || s == ObjectionWithdrawn || s == ObjectionUnsettled
}

// ObjectionSteps maps each objection status to the statuses that may follow it.
var ObjectionSteps = map[ObjectionStatus][]ObjectionStatus{
	ObjectionSubmitted: {ObjectionAccepted, ObjectionNegotiating, ObjectionMediating, ObjectionSettled,
		ObjectionUnsettled, ObjectionWithdrawn},
	ObjectionAccepted: {ObjectionNegotiating, ObjectionMediating, ObjectionSettled, ObjectionUnsettled,
		ObjectionWithdrawn},
	ObjectionNegotiating: {ObjectionMediating, ObjectionSettled, ObjectionUnsettled, ObjectionWithdrawn},
	ObjectionMediating:   {ObjectionNegotiating, ObjectionSettled, ObjectionUnsettled, ObjectionWithdrawn},
	ObjectionUnsettled:   {ObjectionSettled, ObjectionWithdrawn}, // people may still agree later
}

// ObjectionStep is one dated step of an objection.
type ObjectionStep struct {
	ID          string `gorm:"primaryKey"`
	ObjectionID string
	Number      int // from 1
	Status      ObjectionStatus
	Words       string // stored encrypted
	StaffID     string
	At          time.Time

	CorrectedAt *time.Time
}

// Suggestion is a resident's comment (意见建议) on a published notice, such as one that presents a draft, drawing or
// scheme.
type Suggestion struct {
	ID         string `gorm:"primaryKey"`
	NoticeID   string
	Version    int
	ResidentID string
	Words      string // stored encrypted
	Status     SuggestionStatus
	Answer     string `gorm:"serializer:encrypted" vault:"suggestion.answer"`
	AnsweredBy string
	AnsweredAt *time.Time
	At         time.Time

	CorrectedAt *time.Time
}

// SuggestionStatus says whether a suggestion is open, adopted or not adopted.
type SuggestionStatus string

// The states of a resident's suggestion (意见建议).
const (
	SuggestionOpen       SuggestionStatus = "open"
	SuggestionAdopted    SuggestionStatus = "adopted"
	SuggestionNotAdopted SuggestionStatus = "not_adopted"
)

// Broadcast is a notification that is sent to a notice's whole audience in the background. Reached is the last resident
// notified so far.
type Broadcast struct {
	ID       string `gorm:"primaryKey"`
	NoticeID string
	Text     string
	Reached  string
	Told     int
	MadeAt   time.Time
	DoneAt   *time.Time
}

// NoticeRead records when one household read or confirmed a notice, or was informed of it by staff.
type NoticeRead struct {
	NoticeID    string `gorm:"primaryKey"`
	PropertyID  string `gorm:"primaryKey"`
	Version     int
	ReadAt      *time.Time
	ConfirmedAt *time.Time
	ToldAt      *time.Time
	ToldBy      string
}

// Matter identifies one version of the thing that a notice publicises, such as a renewal scheme or a lift plan. Its
// fields correspond to AboutType, AboutID and AboutVersion in Notice. When objections are counted, Version 0 stands for
// all versions.
type Matter struct {
	Type, ID string
	Version  int
}
